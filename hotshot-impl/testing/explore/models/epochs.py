#!/usr/bin/env python3
"""Checks an abstract model of two epochs, with and without commit votes, against doc/spec/safety.md.

Each committee has 3 honest members and a Byzantine one that leads every view and signs anything, so 2 honest
signatures make a certificate. A state consists of the safety records and of every signature sent. Messages are never
consumed, which models delay, loss, duplication and reordering. Payloads, time, stake and a third epoch are left out.

The exit status is 0 if every selected configuration has its expected result.
"""
import argparse
import gc
import sys
import time
from dataclasses import dataclass, replace
from fnmatch import fnmatchcase
from functools import lru_cache
from itertools import permutations
from typing import NamedTuple

ORDINARY, TWIN, ENDING, CLOSING = 'ordinary', 'twin', 'ending', 'closing'
NEVER = 99  # above every explored view
ANYONE = -1  # the signer, where counting signatures is enough

FORK = 'fork'
TWO_QCS = 'two certificates in one view'
CONFLICT = 'a certified block conflicts with a decided one'
SIGNS_AGAIN = 'a member signs again in a view of its lost record'
STUCK = 'never decides again'


@dataclass(frozen=True)
class Config:
    views: tuple  # the last view explored in each epoch
    versions: tuple = (1, 1)  # the protocol version of each epoch; version 2 has commit votes
    replaced: int = 0  # honest members that the second committee replaces
    lost: int = 0  # safety records that may be lost, at any time
    fresh: bool = False  # new members start without a record, and the end waits until they are ready
    unsent: bool = False  # members may crash between persisting a statement and sending it
    twins: bool = False  # two blocks for each view and parent in the second epoch
    live: bool = False  # check progress from every state
    ended: bool = False  # start where the first epoch has ended and no member knows it
    reduced: bool = True  # drop what no rule can use any more
    variant: str = ''  # a change to the rules
    expected: str = ''  # the violation to search for; if empty, there must be none of any kind


class Record(NamedTuple):
    epoch: int = 0  # 0 if the member has no record
    view: int = 0  # the member votes only above this view
    closed: bool = False  # it may not time out in that view either
    lock: int = 0  # the view of its highest QC
    base: int = 0  # the signing floor in epoch 1, the root leaf in epoch 2
    # C1 as one number: commit votes are allowed only above the last timeout, the floor, the last commit vote and
    # lock - 1. `view` and `closed` cannot express this, because a later vote overwrites them. Always 0 in version 1.
    barrier: int = 0
    past: tuple = (0, 0)  # the last view of each epoch in earlier records; only the checker reads it


class State(NamedTuple):
    records: tuple
    certified: int  # leaves with a QC, as a bit set
    committed: int  # leaves with a commit certificate, as a bit set
    votes: tuple  # (leaf, signer) for leaves with one honest vote
    commits: tuple  # the same for commit votes
    timeouts: tuple  # ((epoch, view), the two lowest (signed view, signer))
    losses: int  # records that may still be lost
    ready: bool  # the new committee has announced that it is ready


@lru_cache(None)
def bits(mask):
    return [i for i in range(mask.bit_length()) if mask >> i & 1]


def add_signature(singles, complete, leaf, signer):
    """Returns the single signatures and the set of certificates after one more member has signed."""
    others = tuple(s for s in singles if s[0] != leaf)
    return (others, complete | 1 << leaf) if others != singles else (singles + ((leaf, signer),), complete)


class Tree:
    """The leaves, and what follows from their certificates. Leaf 0 is genesis."""

    def __init__(self, variant):
        self.variant, self.index = variant, {}
        self.epoch, self.view, self.parent, self.kind = [1], [0], [-1], [ORDINARY]
        self.chain = [1]  # the leaf and its ancestors, as a bit set
        self.end = [0]  # the ending block of the leaf's epoch at or below it, or 0

    def leaf(self, parent, epoch, view, kind):
        key = parent, epoch, view, kind
        if key not in self.index:
            new = self.index[key] = len(self.epoch)
            for column, value in zip((self.parent, self.epoch, self.view, self.kind), key):
                column.append(value)
            self.chain.append(self.chain[parent] | 1 << new)
            self.end.append(0 if epoch == 2 else new if kind == ENDING else self.end[parent])
        return self.index[key]

    def extends(self, leaf, ancestor):
        return self.chain[leaf] >> ancestor & 1

    def decisions(self, certified, committed):
        """Pairs of a decided leaf and the leaf whose certificate proves it: the two-chain rule, then C4."""
        children = [x for x in bits(certified & ~1) if self.view[x] == self.view[self.parent[x]] + 1]
        return [(self.parent[x], x) for x in children] + [(x, x) for x in bits(committed)]

    @lru_cache(None)
    def violations(self, certified, committed):
        leaves, decisions, found = bits(certified & ~1), self.decisions(certified, committed), ()
        if len({(self.epoch[x], self.view[x]) for x in leaves}) < len(leaves):  # L2
            found += (TWO_QCS,)
        if any(self.epoch[x] == self.epoch[proof] and self.view[x] >= self.view[d] and not self.extends(x, d)
               for d, proof in decisions for x in leaves):  # T1
            found += (CONFLICT,)
        # A closing block is in no member's chain: it stands for its ending block.
        final = [d if self.variant == 'content-above-the-end' else self.end[d] or d for d, _ in decisions]
        if any(not self.extends(x, y) and not self.extends(y, x) for x in final for y in final):
            found += (FORK,)
        return found

    @lru_cache(None)
    def roots(self, certified, committed):
        """The leaves on which epoch 2 may begin: ending blocks that are final by either rule."""
        roots = {proof if self.variant == 'begins-on-the-proof' else self.end[d]
                 for d, proof in self.decisions(certified, committed) if self.epoch[proof] == 1 and self.end[d]}
        if self.variant == 'begins-before-final':
            roots |= {x for x in bits(certified) if self.kind[x] == ENDING}
        return sorted(roots)

    @lru_cache(None)
    def parents(self, certified, epoch, root):
        """The (leaf, view) pairs that a block of this epoch may extend."""
        if epoch == 1:
            old = []
        elif self.variant == 'begins-on-the-proof':
            old = self.roots(certified, 0)
        elif self.variant == 'old-certificates-count':
            old = [x for x in bits(certified) if self.epoch[x] == 1 and self.view[x] >= self.view[root]]
        else:
            old = [root]
        return [(x, self.view[x]) for x in old + [x for x in bits(certified) if self.epoch[x] == epoch]]


class Model:
    """The rules. Each kind of step yields member i's new record and the state with what it has sent."""

    def __init__(self, config):
        self.config, self.variant, self.tree = config, config.variant, Tree(config.variant)
        self.last, self.version = (0, *config.views), (0, *config.versions)
        self.everyone = range(3 + config.replaced)
        self.members = (), range(3), self.everyone[-3:]
        # Signers need names only where a member could sign twice in one view.
        self.named = config.lost or not config.reduced or self.variant == 'vote-forgets-timeout'
        # collapse() forgets locks and the first epoch's certificates, which commit votes and reports depend on.
        self.collapses = not (self.named or config.fresh or config.live or self.variant or 2 in config.versions)
        self.symmetries = [p for p in permutations(self.everyone)
                           if all({p[i] for i in committee} == set(committee) for committee in self.members)]

    def start(self):
        records = [Record(0 if self.config.fresh and i not in self.members[1] else 1) for i in self.everyone]
        certified = 1
        if self.config.ended:
            certified = self.tree.chain[self.tree.leaf(self.tree.leaf(0, 1, 1, ENDING), 1, 2, CLOSING)]
            records[0] = records[1] = Record(1, 2, False, 1)
        ready = not self.config.fresh or self.variant == 'nobody-is-ready'
        return self.canonical(tuple(records), State((), certified, 0, (), (), (), self.config.lost, ready))

    def record(self, epoch, view, closed, lock, base, barrier, past):
        return Record(epoch, view, closed, lock, base, max(barrier, lock - 1) if self.version[epoch] == 2 else 0, past)

    @lru_cache(None)
    def least_tc(self, timeouts, epoch, view):
        """The lowest max(TC) of any timeout certificate for the view, or NEVER if there is none."""
        signed = dict(timeouts).get((epoch, view), ())
        if self.variant == 'old-timeouts-count' and epoch == 2:
            signed = sorted(signed + dict(timeouts).get((1, view), ()))
        return signed[1][0] if len(signed) > 1 else NEVER

    def kinds(self, state, epoch, parent):
        if epoch == 2:
            return (ORDINARY, TWIN) if self.config.twins else (ORDINARY,)
        if self.tree.end[parent]:
            return (ORDINARY,) if self.variant == 'content-above-the-end' else (CLOSING,)
        return (ORDINARY, ENDING) if state.ready else (ORDINARY,)

    def vote(self, state, signer, r):
        """V1 to V4."""
        barrier = 0 if self.variant == 'vote-forgets-timeout' else r.barrier
        for view in range(r.view + 1, self.last[r.epoch] + 1):
            lowest = min(view - 1, self.least_tc(state.timeouts, r.epoch, view - 1))
            for parent, justified in self.tree.parents(state.certified, r.epoch, r.base):
                if not lowest <= justified < view:
                    continue
                for kind in self.kinds(state, r.epoch, parent):
                    leaf = self.tree.leaf(parent, r.epoch, view, kind)
                    if state.certified >> leaf & 1 or self.named and (leaf, signer) in state.votes:
                        continue
                    votes, certified = add_signature(state.votes, state.certified, leaf, signer)
                    yield (self.record(r.epoch, view, False, max(r.lock, justified), r.base, barrier, r.past),
                           state._replace(votes=votes, certified=certified))

    def time_out(self, state, signer, r):
        timeouts = dict(state.timeouts)
        for view in range(max(r.view + r.closed, 1), self.last[r.epoch] + (self.variant == 'old-timeouts-count')):
            before, lock = timeouts.get((r.epoch, view), ()), r.lock
            if view > r.view:  # Enter by a QC, by a TC or by joining, whichever raises the lock least.
                ways = [v for _, v in self.tree.parents(state.certified, r.epoch, r.base) if v == view - 1]
                ways += [self.least_tc(state.timeouts, r.epoch, view - 1)] + [v for v, _ in before]
                lock = max(lock, min(ways))
            if lock == NEVER:
                continue
            own = [t for t in before if self.named and t[1] == signer]
            after = tuple(sorted([t for t in before if t not in own] + [min(own + [(lock, signer)])])[:2])
            if after != before or self.config.unsent:
                barrier = r.barrier if self.variant == 'commit-after-timeout' else max(r.barrier, view)
                yield (self.record(r.epoch, view, True, lock, r.base, barrier, r.past),
                       state._replace(timeouts=tuple({**timeouts, (r.epoch, view): after}.items())))

    def commit(self, state, signer, r):
        """C1 and C2. The member adopts the leaf's QC, and so leaves that view if it has not yet."""
        if self.version[r.epoch] == 1:
            return
        for leaf in bits(state.certified & ~state.committed):
            view, kind = self.tree.view[leaf], self.tree.kind[leaf]
            if self.tree.epoch[leaf] != r.epoch or view <= r.barrier or self.named and (leaf, signer) in state.commits:
                continue
            if kind in (ENDING, CLOSING):
                if self.variant != 'commit-for-' + kind:
                    continue
            elif self.config.reduced and view == self.last[r.epoch]:
                continue  # Any conflict with a block of the last view already violates L2 or T1 through its QC.
            after = self.record(r.epoch, *max((r.view, r.closed), (view, True)), view, r.base, view, r.past)
            if self.variant == 'commit-before-durable':
                after = r._replace(barrier=view)
            commits, committed = add_signature(state.commits, state.committed, leaf, signer)
            yield after, state._replace(commits=commits, committed=committed)

    @staticmethod
    def past(state, r):
        return tuple(r.view if r.epoch == e and state.losses else r.past[e - 1] for e in (1, 2))

    def begin_epoch(self, state, i, r):
        """E2 and E3."""
        def begin(root):
            view = self.tree.view[root]
            return self.record(2, view, True, view, root, view, self.past(state, r)), state

        if i in self.members[2] and (r.epoch == 1 or r.epoch == 0 and self.variant == 'caught-up-is-clean'):
            for root in self.tree.roots(state.certified, state.committed):
                if r.base <= self.tree.view[root] + 1 + (self.variant == 'floor-one-too-high'):
                    yield begin(root)
        if r.epoch == 2 and self.variant == 'record-lost-at-the-boundary':
            yield begin(r.base)
        if r.epoch == 2 and self.variant == 'returns-to-the-old-epoch' and i in self.members[1]:
            yield Record(1, self.tree.view[r.base], True, self.tree.view[r.base]), state

    def lose_or_rejoin(self, state, i, r):
        """L7. The reporters are the Byzantine member and the two honest ones that give the lowest floor."""
        if r.epoch:
            if state.losses:
                records = tuple(x if state.losses > 1 else x._replace(past=(0, 0)) for x in state.records)
                yield Record(past=self.past(state, r)), state._replace(records=records, losses=state.losses - 1)
            return
        for epoch in (1, 2) if i in self.members[2] else (1,):
            reports = sorted((max(x.view, x.lock), x.lock, x.base)
                             for j, x in enumerate(state.records) if x.epoch == epoch and j in self.members[epoch])
            if len(reports) >= 2:
                views, locks, bases = zip(*reports[:2])
                floor = max(views) + 1
                base = floor if epoch == 1 else bases[0]
                barrier = 0 if self.variant == 'commit-below-the-floor' else floor
                yield self.record(epoch, floor, True, max(locks), base, barrier, r.past), state

    def announce(self, state, i, r):
        """A new member is ready once the network has passed its floor."""
        if not state.ready and r.epoch == 1 and i not in self.members[1] and (
                any(view >= r.view for _, view in self.tree.parents(state.certified, 1, 0))
                or any(self.least_tc(state.timeouts, 1, v) < NEVER for v in range(r.view, self.last[1] + 1))):
            yield r, state._replace(ready=True)

    def steps(self, state):
        """Yields each successor, and whether the step signed in a view of a lost record."""
        for i, r in enumerate(state.records):
            moves = []
            if i in self.members[r.epoch]:
                for sign in self.vote, self.time_out, self.commit:
                    moves += sign(state, i if self.named else ANYONE, r)
                if self.config.unsent:
                    moves += [(new, state) for new, _ in moves]
            for step in self.begin_epoch, self.lose_or_rejoin, self.announce:
                moves += step(state, i, r)
            for new, after in moves:
                again = new.epoch == r.epoch and r.view < new.view <= r.past[r.epoch - 1]
                yield self.canonical(after.records[:i] + (new,) + after.records[i + 1:], after), again

    @lru_cache(None)
    def horizons(self, records):
        """By epoch: the lowest view above which a member may vote, the lowest open view, and the lowest barrier."""
        voted, opened, barrier = [NEVER] * 3, [NEVER] * 3, [NEVER] * 3
        for e in 1, 2:
            for r in (records[i] for i in self.members[e]):
                if r.epoch < e:
                    voted[e] = barrier[e] = -1
                elif r.epoch == e:
                    voted[e], barrier[e] = min(voted[e], r.view), min(barrier[e], r.barrier)
                    opened[e] = min(opened[e], NEVER if r.closed else r.view)
        return voted, opened, barrier

    @lru_cache(None)
    def sort(self, records):
        """The least symmetric order of the records, and every renaming of signers that leads to it."""
        orders = {p: tuple(records[p.index(i)] for i in self.everyone) for p in self.symmetries}
        least = min(orders.values())
        return least, [p for p in orders if orders[p] == least] if self.named else self.symmetries[:1]

    def canonical(self, records, state):
        """Returns one form for all states that no rule can distinguish."""
        _, certified, committed, votes, commits, timeouts, losses, ready = state
        if self.config.reduced:
            epoch, view = self.tree.epoch, self.tree.view
            voted, opened, barrier = self.horizons(records)
            votes = [(x, who) for x, who in votes if voted[epoch[x]] < view[x]]
            if not losses:  # A commit vote can be completed long after its view, so only barriers retire it.
                commits = [(x, who) for x, who in commits if barrier[epoch[x]] < view[x]]
            if self.variant != 'old-timeouts-count':  # Keep timeouts that can be joined, or form a usable TC.
                timeouts = [((e, v), t) for (e, v), t in timeouts if min(voted[e] + 1, opened[e]) < v + len(t)]
        if self.collapses:
            records, certified, timeouts = self.collapse(records, certified, votes, timeouts)
        records, renamings = self.sort(records)
        messages = min(rename(tuple(votes), tuple(commits), tuple(timeouts), p) for p in renamings)
        return State(records, certified, committed, *messages, losses, ready)

    def collapse(self, records, certified, votes, timeouts):
        """Forgets the locks of members that cannot time out again, and epoch 1 once it can certify nothing more."""
        tree, last = self.tree, self.last
        records = [r._replace(view=min(r.view, last[r.epoch]), closed=True, lock=0)
                   if r.view + r.closed >= last[r.epoch] else r for r in records]
        voters = sum(records[i].epoch == 1 and records[i].view < last[1] for i in self.members[1])
        roots = tree.roots(certified, 0)
        if roots and voters < 2 and all(tree.epoch[x] == 2 for x, _ in votes) and not tree.violations(certified, 0):
            proof = tree.leaf(roots[0], 1, tree.view[roots[0]] + 1, CLOSING)
            certified = tree.chain[proof] | sum(1 << x for x in bits(certified) if tree.epoch[x] == 2)
            timeouts = [(key, t) for key, t in timeouts if key[0] == 2]
            records = [r if r.epoch == 2 else Record(1, last[1], True) for r in records]
        return tuple(records), certified, timeouts

    @lru_cache(None)
    def makes_progress(self, records, certified, ready):
        """E4: does epoch 2 decide by the two-chain rule if the Byzantine member is silent and messages arrive?"""
        tree, records, next_view, informed = self.tree, list(records), [0] * 3, ()
        end = max((tree.view[r.base] for r in records if r.epoch == 2), default=0)
        ended = end > 0
        if not ended:
            lock = max(records[i].lock for i in self.members[1])
            tip = next(x for x, view in tree.parents(certified, 1, 0) if view == lock)
            end = tree.view[tree.end[tip]]
            ended = tree.kind[tip] == CLOSING and lock == tree.view[tree.parent[tip]] + 1
            informed = [i for i in self.everyone if ended and records[i].lock == lock]
        for _ in range(40):
            for i in self.members[2]:
                knows = ended and (i in informed or self.variant != 'nobody-tells-the-end')
                if knows and records[i].epoch == 1 and records[i].base <= end + 1:
                    records[i] = Record(2, end, True, end)
            for epoch in 1, 2:
                team = self.members[epoch]
                if any(records[i].epoch != epoch for i in team):
                    continue  # A quorum needs all 3 honest members.
                lock = max(records[i].lock for i in team)
                view = max(lock + 1, next_view[epoch], *(records[i].view for i in team))
                next_view[epoch] = view + 1
                for i, r in enumerate(records if epoch == 1 else ()):
                    if r.epoch == 0 and self.variant != 'nobody-is-ready':
                        records[i] = Record(1, view + 1, True, 0, view + 1)
                    ready = ready or r.epoch == 1 and i not in team and view > r.base
                # The view fails if the silent member leads it, or if a member has already signed in it.
                fails = view % 4 == 3 or any(records[i].view == view for i in team)
                for i in team:
                    records[i] = Record(epoch, view, fails, lock if fails else view)
                if fails:
                    continue
                if epoch == 2 and view == lock + 1 and lock > end:
                    return True
                if epoch == 1 and end and view == lock + 1:
                    ended, informed = True, team
                elif epoch == 1 and ready and not end:
                    end = view
        return False


@lru_cache(1 << 18)
def rename(votes, commits, timeouts, names):
    def renamed(signatures):
        return tuple(sorted((what, who if who == ANYONE else names[who]) for what, who in signatures))
    return renamed(votes), renamed(commits), tuple(sorted((key, renamed(t)) for key, t in timeouts))


def explore(model):
    """Searches breadth first, remembering states by hash. Returns a violation or '', and statistics."""
    level = [model.start()]
    seen, with_commit, depth = {hash(level[0])}, 0, 0

    def result(violation):
        return violation, f'{len(seen):,} states, {with_commit:,} with a commit certificate, depth {depth}'

    while level:
        current, level, depth = level, [], depth + 1
        for state in current:
            for after, again in model.steps(state):
                found, key = (SIGNS_AGAIN,) if again else (), hash(after)
                if key not in seen:
                    seen.add(key)
                    level.append(after)
                    with_commit += after.committed != 0
                    found += model.tree.violations(after.certified, after.committed)
                    if model.config.live and not model.makes_progress(after.records, after.certified, after.ready):
                        found += (STUCK,)
                    if len(seen) % 250_000 == 0:
                        print(f'  {len(seen):,} states so far', file=sys.stderr, flush=True)
                for violation in found:
                    if model.config.expected in ('', violation):
                        return result(violation)
    return result('')


def broken(config, variant, expected, suffix=''):
    return {f'broken/{variant}{suffix}': replace(config, variant=variant, expected=expected)}


V1 = Config((3, 4))
V1_LOST = Config((2, 3), replaced=1, lost=1)
SWITCH_LOST = Config((2, 3), (1, 2), lost=1)
V2_LOST = Config((2, 3), (2, 2), lost=1)
CONFIGS = {
    'v1/live': replace(V1, live=True),
    'switch/same': Config((3, 4), (1, 2)),
    'switch/lost': SWITCH_LOST,
    'v2/same': Config((3, 4), (2, 2)),
    'v2/unsent': Config((2, 3), (2, 2), unsent=True),
    'v2/lost': V2_LOST,
    'v2/replaced': Config((2, 3), (2, 2), replaced=1),
    'v2/lost-twins': replace(V2_LOST, twins=True),
    # C1 forbids these commit votes, but E3 needs only the ban on ending blocks, and only if a record is lost.
    'relaxed/ending-none-lost': replace(V2_LOST, lost=0, variant='commit-for-ending'),
    'relaxed/closing-lost': replace(V2_LOST, variant='commit-for-closing'),
    'relaxed/closing-after-gap': Config((3, 3), (2, 2), variant='commit-for-closing'),
    **broken(V2_LOST, 'commit-for-ending', SIGNS_AGAIN),
    **broken(V2_LOST, 'commit-after-timeout', CONFLICT),
    **broken(SWITCH_LOST, 'commit-after-timeout', CONFLICT, '-switch'),
    **broken(V2_LOST, 'commit-below-the-floor', CONFLICT),
    **broken(V2_LOST, 'commit-before-durable', CONFLICT),
    **broken(V2_LOST, 'vote-forgets-timeout', CONFLICT),
    # Mutants of E1 to E4, under their names in doc/spec/safety.md.
    **broken(V1, 'begins-before-final', FORK),
    **broken(V1, 'content-above-the-end', FORK),
    **broken(Config((3, 5)), 'begins-on-the-proof', CONFLICT),
    **broken(V1, 'old-certificates-count', CONFLICT),
    **broken(replace(V1, ended=True), 'old-timeouts-count', CONFLICT),
    **broken(Config((2, 2), reduced=False), 'returns-to-the-old-epoch', TWO_QCS),
    **broken(Config((2, 2), twins=True, reduced=False), 'record-lost-at-the-boundary', TWO_QCS),
    **broken(V1_LOST, 'caught-up-is-clean', SIGNS_AGAIN),
    **broken(V1_LOST, 'floor-one-too-high', SIGNS_AGAIN),
    **broken(Config((2, 3), live=True), 'nobody-tells-the-end', STUCK),
    **broken(Config((3, 3), replaced=1, live=True, fresh=True), 'nobody-is-ready', STUCK),
}


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument('names', nargs='*', default=['*'], metavar='NAME',
                        help="a configuration, or a pattern such as 'v2/*' (default: all)")
    parser.add_argument('--list', action='store_true', help='print the configurations instead of running them')
    parser.add_argument('--views', nargs=2, type=int, choices=range(2, 10), metavar=('FIRST', 'SECOND'),
                        help='override the last view of each epoch (2 to 9)')
    args = parser.parse_args()
    for pattern in args.names:
        if not any(fnmatchcase(name, pattern) for name in CONFIGS):
            parser.error(f"no configuration matches '{pattern}'; --list prints their names")
    gc.disable()  # States have no reference cycles.
    failed = False
    for name, config in CONFIGS.items():
        if not any(fnmatchcase(name, pattern) for pattern in args.names):
            continue
        config = replace(config, views=tuple(args.views or config.views))
        if args.list:
            print(f'{name}:', *(f'{k}={v!r}' for k, v in vars(config).items() if v != getattr(Config, k, None)))
            continue
        began = time.process_time()
        violation, statistics = explore(Model(config))
        failed |= violation != config.expected
        print('ok' if violation == config.expected else 'FAILED', f'{name}:', violation or 'nothing found',
              f'({statistics}, {time.process_time() - began:.0f} s)', flush=True)
    sys.exit(int(failed))


if __name__ == '__main__':
    main()
