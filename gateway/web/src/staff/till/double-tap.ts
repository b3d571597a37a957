// When the first tap of a double tap opens or closes a dialog, the second would hit whatever lies there now, such as a key
// for payment. Tiles and the keypad still count every tap.

/** Returns the function that ends it. */
export function ignoreTapsThroughDialogs(): () => void {
  let first: { dialog: Element | null; button: Element | null } | undefined;
  const onClick = (event: MouseEvent) => {
    // Enter in a form and a touch on a label cause clicks of their own.
    if (!event.detail) return;
    const target = event.target as Element;
    const dialog = target.closest('dialog');
    if (event.detail === 2 && first && (first.dialog !== dialog || first.button?.isConnected === false)) {
      event.preventDefault();
      event.stopPropagation();
    } else first = { dialog, button: target.closest('button') };
  };
  addEventListener('click', onClick, true);
  return () => removeEventListener('click', onClick, true);
}
