import { ask, uniqueId } from './api.js';
import { el, failure, fill, labelled, mark, secret } from './dom.js';
import { Unknown } from './errors.js';
import { Commands } from './shell.js';

/** @typedef {import('./api.js').Request} Request */
/** @typedef {import('./dom.js').Child} Child */

/**
 * A change that the reader can make.
 *
 * @typedef {object} Action
 * @property {string} label
 * @property {string} [news] what is said when it is done; absent: "Saved"
 * @property {string} [question] makes it a dangerous one, which the reader has to confirm
 * @property {() => Request | undefined} request made from the present input; throws if that is not valid
 * @property {(request: Request) => Promise<unknown>} [send] throws unless the change was made
 * @property {() => unknown} [after] shows what has become of it
 */

/** The one way in which the console changes anything: once, with its input kept until it is stored. */
export class Form {
  /** @param {() => (import('./shell.js').Equivalent | false | undefined)[]} [others] its screen's further requests */
  constructor(others = () => []) {
    /** @type {Action[]} */
    this.actions = [];
    this.fields = el('fieldset');
    this.message = el('div', { class: 'message', 'aria-live': 'polite' });
    this.root = el('form', { class: 'form', submit: (event) => this.submit(event) }, this.message);
    this.commands = new Commands(() => [...others(), ...this.actions.map(equivalent)]);
    /** The last request, as long as its outcome is unknown. */
    this.doubt = { request: '', id: '' };
    const edited = () => {
      this.message.querySelector('.good')?.remove();
      this.commands.update();
    };
    this.root.addEventListener('input', edited, true);
  }

  /**
   * Shows fields, and a button for each action. Enter starts the first, unless that is dangerous.
   *
   * @param {Child[]} fields
   * @param {(Action | false | undefined)[]} actions
   * @param {...Child} extras what stands beside the buttons
   */
  show(fields, actions, ...extras) {
    this.actions = actions.flatMap((action) => action || []);
    const buttons = this.actions.map((action, i) => (i === 0 && !action.question ? el('button', { class: 'main', click: once }, action.label) : this.button(action)));
    fill(this.fields, fields, buttons.length + extras.length > 0 && el('div', { class: 'bar' }, buttons, extras));
    fill(this.root, this.fields.querySelector('.value') ? secret(this.fields, 'Values are hidden.') : this.fields, this.message);
    this.commands.update();
  }

  /** @param {Event} event */
  submit(event) {
    event.preventDefault();
    const [first] = this.actions;
    if (first && !first.question) {
      void this.perform(first);
    }
  }

  /**
   * A button, which may stand outside of the form.
   *
   * @param {Action} action
   */
  button(action) {
    return el('button', { type: 'button', class: action.question && 'danger', click: (event) => once(event) && this.perform(action) }, action.label);
  }

  /** @param {...Child} parts */
  say(...parts) {
    fill(this.message, ...parts);
  }

  /** @param {Action} action */
  async perform({ question, request: make, send = ask, after, news = 'Saved' }) {
    if (this.fields.disabled || (question && !confirm(question))) {
      return;
    }
    this.fields.disabled = true;
    this.say(el('p', { class: 'quiet busy' }, 'Saving ...'));
    try {
      const request = make();
      if (!request) {
        throw new Error('There is nothing to save.');
      }
      await this.send(request, send);
      await after?.();
      this.say(el('p', {}, mark('good', news)));
    } catch (error) {
      this.say(failure(error));
      this.message.scrollIntoView({ block: 'nearest' });
    }
    this.fields.disabled = false;
  }

  /**
   * A request whose outcome is unknown is repeated under the same idempotency key.
   *
   * @param {Request} request
   * @param {NonNullable<Action['send']>} send
   */
  async send(request, send) {
    const text = JSON.stringify(request);
    const again = this.doubt.request === text;
    const id = again ? this.doubt.id : uniqueId();
    try {
      await send({ ...request, id });
      this.doubt = { request: '', id: '' };
    } catch (error) {
      this.doubt = { request: again || error instanceof Unknown ? text : '', id };
      throw error;
    }
  }
}

/**
 * @param {Action} action
 * @returns {import('./shell.js').Equivalent}
 */
export function equivalent({ label, request }) {
  return [label, request];
}

/**
 * The second half of a double click could meet the form that follows a quick save.
 *
 * @param {Event} event
 */
function once(event) {
  const first = /** @type {MouseEvent} */ (event).detail <= 1;
  if (!first) {
    event.preventDefault();
  }
  return first;
}

/** The field for a TTL. */
export class Expiry {
  /**
   * @param {string} label
   * @param {string} name
   * @param {number} [seconds] that are left
   */
  constructor(label, name, seconds) {
    this.touched = false;
    this.input = el('input', { name, value: seconds ?? '', inputmode: 'numeric', size: 8, placeholder: 'none', autocomplete: 'off', input: () => (this.touched = true) });
    this.root = labelled(label, this.input);
  }

  /** The seconds; empty for none, and undefined if the expiry is to stay as it is. */
  typed() {
    const typed = this.input.value.trim().replace(/^0+/, '');
    if (!this.touched && this.input.value === this.input.defaultValue) {
      return undefined;
    }
    if (!/^\d{0,12}$/.test(typed)) {
      throw new Error('The TTL is a whole number of seconds, or empty for none.');
    }
    return typed;
  }
}
