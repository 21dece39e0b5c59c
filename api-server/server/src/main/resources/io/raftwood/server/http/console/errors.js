/** What went wrong, in sentences. */

const UNKNOWN = 'The outcome is unknown. Check whether the change took effect before you retry.';

export const CONFLICT = 'This was changed by someone else. Nothing was overwritten. Open it again.';

export const TAKEN = 'This name already exists. Nothing was changed. Choose another name, or open it to change it.';

/** A change may have taken effect, or may still do so. */
export class Unknown extends Error {
  /** @param {string} [why] */
  constructor(why) {
    super(why ? `${why} ${UNKNOWN}` : UNKNOWN);
  }
}

/** A response that is no success. */
export class Refusal extends Error {
  /**
   * @param {number} status
   * @param {string} error the header `Error`
   * @param {boolean} changes whether the request was to change something
   */
  constructor(status, error, changes) {
    super(explained(error) + (changes && UNCHANGED.test(error) ? ' Nothing was changed.' : ''));
    this.status = status;
    this.error = error;
  }
}

/**
 * The sentence for each word that begins an `Error`. `{}` stands for what follows the word.
 *
 * @type {Record<string, string>}
 */
const REASONS = {
  'not-found': 'There is no such record.',
  'no-such-tree': 'There is no such tree.',
  'no-such-node': 'This node of the tree is gone. Start again at the root.',
  'wrong-kind': 'A Redis object, or a table of another type, has this name.',
  'version-conflict': CONFLICT,
  'precondition-failed': CONFLICT,
  'compare-failed': CONFLICT,
  'missing-parameter': 'The {} is missing.',
  'malformed-parameter': 'The {} is not valid.',
  'too-long': 'The {} is too long.',
  'body-too-large': 'The value is too large.',
  'page-too-large': 'This page of the list is too large.',
  'out-of-range': 'The number is too large.',
  gone: 'Some changes were missed. Start the watch again.',
  'outcome-unknown': 'The cluster has not responded in time.',
  'no-quorum': 'No leader is available.',
  'node-unavailable': 'A node that holds a part of the data does not respond.',
  overloaded: 'The node is overloaded.',
  'disk-full': 'The disks are full.',
  'database-full': 'The database is at its limit.',
  'level-too-low': 'This needs the upgrade of the cluster to be finished.',
  'too-many-watchers': 'This node has too many watchers. Try another node.',
  'not-ready': 'The node is not ready yet.',
  'change-refused': 'Not possible now: {}.',
  'change-under-way': 'Not possible now: {}.',
  'user-exists': 'A user has this name already.',
  'no-such-user': 'There is no such user.',
  'first-not-admin': 'The first user must be an admin.',
  'last-admin': 'The last admin cannot be removed.',
  'confined-admin': 'An admin must have all databases and channels.',
  'too-many-users': 'There is no room for more users.',
  'token-required': 'The first user needs the token in {}. Add it with the command line.',
  unauthorized: 'Wrong user name or password.',
  'password-delayed': 'Too many wrong passwords. Wait {}.',
  'unknown-host': "The host name {} is not allowed. Add it to http.names in the node's configuration.",
  'unknown-path': 'This node does not support the request. It may run an older build.',
  'internal-fault': 'The node has had an internal error. Its log has the cause.',
};

/**
 * What the forms call the parameters.
 *
 * @type {Record<string, string>}
 */
const FIELDS = {
  tb: 'name of the table (up to 64 letters, digits and _ : .)',
  tree_id: 'name of the tree',
  prop_name: 'name of the property',
  key: 'name',
  val: 'value',
  body: 'value',
  roles: 'choice of roles',
  databases: 'list of databases (such as 1,2)',
  'expires-in': 'TTL',
};

/** Refusals of which the reader may doubt that they have changed nothing. */
const UNCHANGED = /^(no-quorum|overloaded|disk-full|database-full|not-ready|level-too-low)/;

/** @param {string} error */
function explained(error) {
  const [word = '', ...rest] = error.replace(/^(call-refused|malformed-line):line \d+: /, '').split(':');
  const detail = rest.join(':');
  if (word === 'forbidden') {
    return detail.startsWith('database') ? `You have no access to ${detail}.` : `You need the role ${detail}.`;
  }
  const other = `The node has refused the request: ${word.replaceAll('-', ' ')}${detail && ` (${detail})`}.`;
  return REASONS[word]?.replace('{}', () => FIELDS[detail] ?? detail) ?? other;
}

/**
 * What an error reply of Redis says, without its code.
 *
 * @param {string} reply
 */
export function ofReply(reply) {
  if (reply.startsWith('ERR outcome unknown')) {
    return new Unknown();
  }
  const text = reply.replace(/^[A-Z]+ /, '').replace(/\.$/, '');
  return new Error(reply.startsWith('WRONGTYPE') ? 'This key has another type now. Open it again.' : `${text.charAt(0).toUpperCase()}${text.slice(1)}.`);
}
