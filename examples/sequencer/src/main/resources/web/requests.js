// Asks the node's API, and tells the kinds of failure apart.

const ANSWER_MILLIS = 8000;
const BODY_MILLIS = 120_000;

/** A request without a result. */
export class Failure extends Error {
  /**
   * @param {string} title the kind of failure, as a heading
   * @param {string} message
   * @param {boolean} isFinal whether asking again is pointless
   */
  constructor(title, message, isFinal) {
    super(message);
    this.title = title;
    this.isFinal = isFinal;
  }
}

/**
 * Returns the JSON at a path. Only an error that the node itself reports can mean "not found".
 * @template T
 * @param {(string | number)[]} path its segments
 * @returns {Promise<T>}
 * @throws {Failure}
 */
export async function ask(...path) {
  const [response, answer] = await receive(path.map(encodeURIComponent).join("/")).catch(() => []);
  if (response?.ok) return answer;
  if (!response || typeof answer?.code !== "string") {
    throw new Failure("Cannot reach this node", "The node does not answer.", false);
  }
  if (response.status === 400) throw new Failure("Invalid request", answer.message, true);
  throw new Failure(
    response.status === 404 ? "Not found" : "This node cannot answer now",
    answer.message,
    false,
  );
}

/** @type {(url: string) => Promise<[Response, any]>} */
async function receive(url) {
  const controller = new AbortController();
  const timer = setTimeout(() => controller.abort(), ANSWER_MILLIS);
  const signal = AbortSignal.any([controller.signal, AbortSignal.timeout(BODY_MILLIS)]);
  const response = await fetch(url, { signal }).finally(() => clearTimeout(timer));
  // A namespace has 64 bits, which a number cannot hold.
  const text = (await response.text()).replace(/("namespace":)(\d+)/g, '$1"$2"');
  return [response, JSON.parse(text)];
}
