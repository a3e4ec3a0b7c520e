import {button, h} from './dom.js';

/** Opens a modal dialog, which leaves the page when it is closed. */
export function openDialog(kind, title, ...children) {
  const dialog = h('dialog', {
    class: kind,
    'aria-label': title,
    onClose: () => dialog.remove(),
    // Esc and other keys belong to the dialog, not to the page behind it.
    onKeydown: event => event.stopPropagation(),
  }, children);
  document.body.append(dialog);
  dialog.showModal();
  return dialog;
}

/** An error as a box, with buttons for what can be done about it. */
export function errorBox({state, message}, ...actions) {
  return h('div', {class: 'error', role: 'alert'}, h('b', {}, state ?? 'Error'), h('pre', {}, message), actions);
}

/**
 * Asks before an action. The dialog stays open with the error if that fails.
 *
 * @param field the label of a text to enter, which `onConfirm` gets; or undefined
 */
export function confirmAction({title, text, field, action}, onConfirm) {
  const input = field && h('input', {required: true, autocomplete: 'off', spellcheck: false});
  const failure = h('div', {});
  const confirm = button(action, null, {type: 'submit', class: 'primary'});
  const submit = async event => {
    event.preventDefault();
    confirm.disabled = true;
    try {
      await onConfirm(input?.value);
      dialog.close();
    } catch (e) {
      failure.replaceChildren(errorBox(e));
      confirm.disabled = false;
    }
  };
  const dialog = openDialog('question', title, h('form', {onSubmit: submit},
    h('h2', {}, title), h('p', {}, text), input && h('label', {}, field, input), failure,
    h('footer', {}, button('Close', () => dialog.close()), confirm)));
}
