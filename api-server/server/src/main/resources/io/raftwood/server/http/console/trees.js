import { curl, form, session, tree } from './api.js';
import { ofText, toText } from './bytes.js';
import { commands, el, failure, fill, table } from './dom.js';
import { address } from './screen.js';
import { more } from './tables.js';

const PAGE = '100';

/**
 * All trees, or the entries of one.
 *
 * @param {import('./screen.js').Screen} screen
 */
export function trees(screen) {
  const id = toText(screen.params.id ?? '');
  const pages = el('div');
  const call = id ? 'range' : 'list';
  /** @type {Record<string, string>} */
  const named = id ? { tree_id: id } : {};
  fill(
    screen.root,
    el('h1', {}, 'Trees'),
    id ? el('p', {}, el('a', { href: address('trees') }, 'All trees'), ' › ', el('b', {}, id)) : undefined,
    pages,
    commands(curl({ method: 'POST', path: '/dt/' + call }, `'${form({ ...named, limit: PAGE })}'`)),
  );
  const show = async (/** @type {string} */ from) => {
    const page = await tree(call, { ...named, from, limit: PAGE });
    pages.append(id ? entries(page.data) : names(page.data));
    const last = page.data.at(-1);
    more(pages, page.more, () => show(id ? last[0] : last));
  };
  show('').catch((error) => fill(pages, failure(error)));
}

/** @param {string[]} ids */
function names(ids) {
  const rows = ids.map((id) => [el('a', { href: address('trees', { id: ofText(id) }) }, id)]);
  return table(['Tree'], rows, 'There are no trees.');
}

/** @param {[string, string][]} found */
function entries(found) {
  const rows = found.map(([key, value]) => [el('span', { class: 'text' }, key), session.hidden ? '•••' : el('span', { class: 'text' }, value)]);
  return table(['Key', 'Value'], rows, 'The tree is empty.');
}
