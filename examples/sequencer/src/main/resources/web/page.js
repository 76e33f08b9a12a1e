'use strict'
// The page of one node. What users have submitted is only ever put into text nodes.

const find = id => document.getElementById(id)
const whole = new Intl.NumberFormat('en')

function make(tag, content, className) {
  const element = document.createElement(tag)
  element.append(...[content].flat())
  if (className) element.className = className
  return element
}

function link(text, target) {
  const element = make('a', text)
  element.href = target
  return element
}

function size(bytes) {
  const units = ['B', 'kB', 'MB', 'GB']
  let unit = 0
  for (; bytes >= 1000 && unit < 3; unit++) bytes /= 1000
  return (unit && bytes < 10 ? bytes.toFixed(1) : Math.round(bytes)) + ' ' + units[unit]
}

const count = (number, word) => `${whole.format(number)} ${word}${number === 1 ? '' : 's'}`
const time = millis => (millis < 1000 ? millis + ' ms' : (millis / 1000).toFixed(1) + ' s')
const short = hash => hash.slice(0, 10) + '…'
const setText = (id, text) => { if (find(id).textContent !== text) find(id).textContent = text }

// ---------------------------------------------------------------- overview

/** One value a second, zeros where nothing was decided; the running second is left out. */
function perSecond(state, value) {
  const now = Math.floor(state.now / 1000)
  const known = new Map(state.seconds.map(one => [one.second, value(one)]))
  return Array.from({ length: 120 }, (_, i) => known.get(now - 120 + i) ?? 0)
}

function draw(id, values, format) {
  const top = Math.max(...values, 1)
  const points = values.map((v, i) => `${((i * 600) / (values.length - 1)).toFixed(1)},${(138 - (v / top) * 132).toFixed(1)}`)
  const shape = (tag, attributes) => {
    const element = document.createElementNS('http://www.w3.org/2000/svg', tag)
    for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, value)
    return element
  }
  find(id).replaceChildren(
    shape('line', { class: 'floor', x1: 0, x2: 600, y1: 138, y2: 138 }),
    shape('polygon', { class: 'area', points: `0,138 ${points.join(' ')} 600,138` }),
    shape('polyline', { class: 'line', points: points.join(' ') }),
  )
  const highest = Math.max(...values)
  find(id).setAttribute('aria-label', `current ${format(values.at(-1))}, peak ${format(highest)}`)
  setText(id + '-top', 'peak ' + format(highest))
}

function memberState(member, state) {
  if (member.contradicted) return make('td', 'equivocating', 'bad')
  if (!member.present) return make('td', 'offline', 'bad')
  if (!member.votes.includes('1')) {
    // Its votes may only be late: a certificate is complete with the first quorum.
    if (member.votes.length >= 10) return make('td', 'in no certificate', 'warn')
    // Its list leaves out the commit certificates that it is not in.
    if (state.members.some(other => other.votes.length >= 10)) return make('td', 'in no commit certificate')
  }
  const latest = member.votes.slice(-20)
  return latest.length >= 20 && latest.split('1').length - 1 < 4 ? make('td', 'lagging', 'warn') : make('td', 'voting', 'good')
}

const PATHS = {self: '–', direct: 'direct', relayed: 'relayed', cdn: 'CDN', nats: 'NATS', none: 'none'}

function memberRow(member, index, state) {
  const votes = make('span', [...member.votes].map(vote => make('i', '', vote === '1' ? 'yes' : '')), 'votes')
  votes.setAttribute('role', 'img')
  votes.setAttribute('aria-label', `voted in ${member.votes.split('1').length - 1} of the last ${member.votes.length} certificates`)
  const name = make('th', [`${index} ${member.key.slice(0, 8)}`, index === state.member ? make('span', ' (this node)', 'warn') : ''])
  name.scope = 'row'
  return make('tr', [
    name,
    memberState(member, state),
    make('td', PATHS[member.path]),
    make('td', votes),
    make('td', whole.format(member.led), 'number wide'),
    make('td', whole.format(member.failed), 'number' + (member.failed ? ' warn' : '')),
  ])
}

function signers(proof) {
  if (!proof) return 'no signatures (genesis block)'
  const commits = proof.commit_certificate
  return 'members ' + (commits ?? proof.child_qc).signers.join(', ') + (commits ? ' (commit votes)' : '')
}

const blockRow = block =>
  make('tr', [
    make('td', link(whole.format(block.height), '#/block/' + block.height)),
    make('td', whole.format(block.transactions), 'number'),
    make('td', size(block.bytes), 'number wide'),
    // An empty block may wait for the next one, which may take its time.
    make('td', block.transactions ? time(block.decided_after_millis) : '–', 'number'),
    make('td', block.leader < 0 ? '–' : 'member ' + block.leader, 'wide'),
  ])

const duration = seconds => (seconds < 120 ? seconds + ' s' : seconds < 7200 ? Math.floor(seconds / 60) + ' min' : Math.floor(seconds / 3600) + ' h')

/** The members that the change affects or waits for; those that are not ready come first. */
function changeRows(state, change) {
  const before = new Map(state.members.map(member => ['0x' + member.key, member.stake]))
  const after = new Map(change.members.map(member => [member.key, member.stake]))
  const missing = new Set(change.missing)
  const what = key =>
    !before.has(key) ? 'joins' : !after.has(key) ? 'leaves' : before.get(key) === after.get(key) ? 'stays' : `stake ${before.get(key)} to ${after.get(key)}`
  return [...new Set([...missing, ...before.keys(), ...after.keys()])]
    .filter(key => missing.has(key) || what(key) !== 'stays')
    .map(key => {
      const name = make('th', key.slice(2, 10))
      name.scope = 'row'
      name.title = key
      return make('tr', [name, make('td', what(key)), missing.has(key) ? make('td', 'not ready', 'bad') : make('td', 'ready', 'good')])
    })
}

function showEpoch(state) {
  const epoch = state.epoch
  setText('epoch', epoch ? whole.format(epoch.epoch) : '–')
  setText('protocol', epoch ? 'protocol version ' + epoch.protocol_version : '')
  find('upgrade').hidden = !epoch || epoch.supported
  find('leave').hidden = !epoch?.former_member
  find('checkpoint-line').hidden = !epoch?.checkpoint
  find('change').hidden = !epoch?.change
  if (!epoch) return
  setText('upgrade', `This release does not implement protocol version ${epoch.protocol_version}. Upgrade this node; until then it only serves the blocks that it has.`)
  setText('leave', 'This node is no longer a member. ' + (epoch.may_leave ? 'You can stop it now.' : 'Keep it running: the network still needs it.'))
  find('leave').className = 'notice' + (epoch.may_leave ? ' good' : '')
  setText('checkpoint', epoch.checkpoint ?? '')
  const change = epoch.change
  if (!change) return
  const due = duration(Math.max(0, Math.floor((state.now - change.due_since_millis) / 1000)))
  const waiting = change.missing.length ? `Waiting for ${count(change.missing.length, 'member')}.` : 'All members are ready.'
  setText('change-summary', `Epoch ${epoch.epoch + 1} will have ${count(change.members.length, 'member')} and protocol version ${change.protocol_version}. Due for ${due}. ${waiting}`)
  find('change-members').replaceChildren(...changeRows(state, change))
}

/** The same age raises the alert HotShotL1Stale. */
const L1_STALE_SECONDS = 1800

function showSettlement({ settlement, payer, problems }) {
  // The follower and the stake table have their own lines.
  const lines = problems.filter((it) => !['follower_failing', 'stakes_failing'].includes(it.cause)).map((it) => `${it.area}: ${it.message}`)
  if (find('l1-problems').textContent !== lines.join('')) {
    find('l1-problems').replaceChildren(...lines.map((textContent) => Object.assign(document.createElement('p'), { className: 'notice bad', textContent })))
  }
  setText('l1-settled', settlement ? whole.format(settlement.finalized_height) : '–')
  setText('l1-settled-age', settlement && settlement.age_seconds !== null ? `newest state ${duration(settlement.age_seconds)} old` : '')
  setText('l1-balance', payer?.balance_wei ? (Number(payer.balance_wei) / 1e18).toFixed(3) + ' ETH' : '–')
  setText('l1-gas', payer ? whole.format(payer.gas_last_day) + ' gas in 24 hours' : 'this node has no payer')
}

function showL1(state) {
  const l1 = state.l1
  const position = l1.position
  find('l1').hidden = !l1.following && !position && !l1.settlement && !l1.problems.length
  showSettlement(l1)
  find('l1-problem').hidden = !l1.problem
  setText('l1-problem', l1.problem ? 'This node cannot follow L1: ' + l1.problem : '')
  setText('l1-block', position ? whole.format(position.number) : '–')
  setText('l1-age', position ? duration(l1.age_seconds) + ' old' : 'no batch yet')
  find('l1-block').className = l1.age_seconds > L1_STALE_SECONDS ? 'bad' : ''
  setText('l1-delivered', whole.format(position?.next ?? 0) + ' delivered')
  // Without a working provider, the node knows neither the inbox's length nor who agrees with it.
  const reads = l1.following && !l1.problem
  setText('l1-undelivered', reads ? whole.format(l1.undelivered) : '–')
  const missing = state.members.flatMap((member, index) => (l1.missing_signers.includes('0x' + member.key) ? [index] : []))
  setText('l1-missing', reads && state.member !== null ? whole.format(missing.length) : '–')
  find('l1-missing').className = missing.length ? 'warn' : ''
  setText('l1-names', missing.length ? `member${missing.length > 1 ? 's' : ''} ${missing.join(', ')}` : '')
  setText('l1-dropped', l1.following ? whole.format(l1.dropped) : '–')
  const inbox = position ? `Inbox: ${position.inbox}` : 'The first batch needs signatures from more than two thirds of the stake.'
  setText('l1-inbox', inbox + (l1.following ? '' : ' (this node has no --l1-inbox, and knows only what the chain has delivered)'))
  const stakes = l1.stake_table
  find('l1-stakes').hidden = !stakes
  find('l1-stakes').className = stakes?.problem ? 'notice bad' : 'quiet'
  const seal = stakes && stakes.seal !== null ? `, seal ${stakes.seal} with ${stakes.seats} seats` : ''
  setText('l1-stakes', stakes ? `Stake table${seal}: ${stakes.problem ?? stakes.detail}` : '')
}

function show(state) {
  showEpoch(state)
  showL1(state)
  const status = find('status')
  setText('status', state.ready ? 'ready' : 'not ready')
  status.className = 'pill ' + (state.ready ? 'good' : 'bad')
  find('detail').hidden = state.ready || !find('upgrade').hidden
  setText('detail', state.detail)
  const recent = state.seconds.filter(one => one.second >= Math.floor(state.now / 1000) - 5 && one.second < Math.floor(state.now / 1000))
  const sum = value => recent.reduce((total, one) => total + value(one), 0)
  const slowest = state.blocks.find(block => block.transactions > 0)
  setText('height', state.height === null ? '–' : whole.format(state.height))
  setText('view', state.view === null ? '–' : whole.format(state.view))
  setText('leader', state.leader === null || state.leader < 0 ? '' : `leader: member ${state.leader}`)
  setText('tps', whole.format(Math.round(sum(one => one.transactions) / 5)))
  setText('bps', size(sum(one => one.bytes) / 5))
  setText('latency', slowest ? time(slowest.decided_after_millis) : '–')
  setText('timeouts', state.timeouts === null ? '–' : whole.format(state.timeouts))
  setText('pool', whole.format(state.pool_transactions))
  draw('chart-tps', perSecond(state, one => one.transactions), value => whole.format(value))
  draw('chart-latency', perSecond(state, one => one.slowest_millis), time)
  find('members').replaceChildren(...state.members.map((member, index) => memberRow(member, index, state)))
  const focused = document.activeElement?.getAttribute('href')
  find('blocks').replaceChildren(...state.blocks.map(blockRow))
  if (focused?.startsWith('#/block/')) find('blocks').querySelector(`a[href="${focused}"]`)?.focus()
}

let pause = 500
function watch() {
  const socket = new WebSocket(location.href.replace(/^http/, 'ws').replace(/[#?].*$/, '').replace(/\/$/, '') + '/live/updates')
  socket.onmessage = message => {
    pause = 500
    show(JSON.parse(message.data))
  }
  socket.onclose = () => {
    setText('status', 'disconnected')
    find('status').className = 'pill bad'
    setTimeout(watch, pause)
    pause = Math.min(2 * pause, 8000)
  }
}

// ---------------------------------------------------------------- pages

/** Numbers of more than 53 bits stay what they are. */
async function ask(path) {
  const response = await fetch('v0/' + path)
  const text = (await response.text()).replace(/("namespace":)(\d+)/g, '$1"$2"')
  const answer = JSON.parse(text)
  if (!response.ok) throw new Error(answer.message)
  return answer
}

function facts(pairs) {
  return make('dl', pairs.flatMap(([name, value]) => [make('dt', name), make('dd', value)]), 'facts')
}

/** Titles of columns with numbers begin with #, those that small screens do without with *. */
function table(titles, rows) {
  const head = make('thead', make('tr', titles.map(title => {
    const cell = make('th', title.replace(/^#?\*?/, ''), (/^#/.test(title) ? 'number ' : '') + (title.includes('*') ? 'wide' : ''))
    cell.scope = 'col'
    return cell
  })))
  const scroll = make('div', make('table', [head, make('tbody', rows)]), 'scroll')
  scroll.tabIndex = 0 // Who has no pointer scrolls it with the arrow keys.
  return scroll
}

function payloadText(base64) {
  const bytes = Uint8Array.from(atob(base64), char => char.charCodeAt(0))
  const text = new TextDecoder().decode(bytes.slice(0, 4000))
  const readable = !/(?!\s)\p{Cc}|\ufffd/u.test(text)
  const shown = readable ? text : [...bytes.slice(0, 2000)].map(byte => byte.toString(16).padStart(2, '0')).join('')
  return make('pre', shown + (bytes.length > (readable ? 4000 : 2000) ? ` … (${size(bytes.length)})` : ''))
}

const when = millis => new Date(millis).toLocaleString('en', { dateStyle: 'medium', timeStyle: 'medium' })

function transactions(list) {
  const rows = list.map(one =>
    make('tr', [
      make('td', link(short(one.hash), '#/transaction/' + one.hash)),
      make('td', link(whole.format(one.height), '#/block/' + one.height), 'number'),
      make('td', link(one.namespace_text, '#/namespace/' + one.namespace_text), 'number'),
      make('td', size(one.size), 'number wide'),
      make('td', when(one.timestamp_millis), 'wide'),
    ]),
  )
  return table(['Transaction', '#Block', '#Namespace', '#*Size', '*Time'], rows)
}

const pages = {
  async block(height) {
    const [header, leaf, list] = await Promise.all([
      ask('availability/header/' + height),
      ask('availability/leaf/' + height),
      ask(`explorer/transactions/latest/100/block/${height}`),
    ])
    const number = header.height
    const shown = list.transaction_summaries
    const rest = header.num_transactions - shown.length
    return [
      make('h1', 'Block ' + whole.format(number)),
      facts([
        ['Hash', make('code', leaf.leaf.commitment)],
        ['Proposed', when(header.timestamp_millis)],
        ['View', whole.format(header.view)],
        ['Epoch', whole.format(header.epoch) + (header.next_epoch ? `; this block ends it and hands over to ${count(header.next_epoch.members.length, 'member')}` : '')],
        ['Payload', `${count(header.num_transactions, 'transaction')}, ${size(header.payload_length)}`],
        ...(header.l1_position ? [['L1 position', `L1 block ${whole.format(header.l1_position.number)}, ${count(header.l1_position.next, 'message')} delivered`]] : []),
        ['Signed by', signers(leaf.commit_proof)],
        ['Adjacent blocks', [number > 0 ? link('previous', '#/block/' + (number - 1)) : '', ' ', link('next', '#/block/' + (number + 1))]],
      ]),
      shown.length ? transactions(shown) : '',
      rest > 0 ? make('p', `and ${count(rest, 'more transaction')}`) : '',
    ]
  },
  async transaction(...place) {
    const answer = await ask('availability/transaction/' + (place.length > 1 ? place.join('/') : 'hash/' + place[0]))
    return [
      make('h1', 'Transaction ' + short(answer.hash)),
      facts([
        ['Hash', make('code', answer.hash)],
        ['Namespace', link(answer.transaction.namespace, '#/namespace/' + answer.transaction.namespace)],
        ['Block', link(whole.format(answer.block_height), '#/block/' + answer.block_height)],
        ['Payload', payloadText(answer.transaction.payload)],
      ]),
    ]
  },
  async namespace(number) {
    const list = (await ask(`explorer/transactions/latest/100/namespace/${number}`)).transaction_summaries
    return [make('h1', 'Namespace ' + number), list.length ? transactions(list) : make('p', 'This node has no transactions in this namespace.')]
  },
  async search(query) {
    const { blocks, transactions: found, namespaces } = (await ask('explorer/search/' + encodeURIComponent(query))).search_results
    const lines = [
      ...blocks.map(one => link('Block ' + whole.format(one.height), '#/block/' + one.height)),
      ...found.map(one => link('Transaction ' + one.hash, '#/transaction/' + one.hash)),
      ...namespaces.map(one => link('Namespace ' + one.namespace_text, '#/namespace/' + one.namespace_text)),
    ]
    if (lines.length === 1) location.replace(lines[0].href)
    return [
      make('h1', `Search results for ${query}`),
      lines.length ? make('ul', lines.map(line => make('li', line))) : make('p', 'No results. A new block or transaction appears once it is decided.'),
    ]
  },
}

let shownAt = 0
async function route() {
  const mine = ++shownAt
  const [, name, ...rest] = location.hash.split('/').map(decodeURIComponent)
  const page = Object.hasOwn(pages, name ?? '') ? pages[name] : null
  find('overview').hidden = page !== null
  find('page').hidden = page === null
  if (page === null) return
  let content
  try {
    content = await page(...rest)
  } catch (error) {
    content = [make('h1', 'Not found'), make('p', error.message), make('p', link('Back to the overview', '#/'))]
  }
  if (mine === shownAt) {
    find('page').replaceChildren(...content)
    find('main').focus({ preventScroll: true })
  }
}

find('search').onsubmit = event => {
  event.preventDefault()
  const query = find('query').value.trim()
  if (query) location.hash = '#/search/' + encodeURIComponent(query)
}

addEventListener('hashchange', route)
route()
watch()
fetch('version').then(answer => answer.json()).then(version => setText('version', `${version.name} ${version.version}`))
