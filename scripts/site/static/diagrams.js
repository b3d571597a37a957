// Draws the page's `mermaid` code blocks.
/* global document, mermaid */
for (const block of document.querySelectorAll('.highlight-mermaid')) {
  const diagram = document.createElement('div');
  diagram.className = 'mermaid';
  diagram.textContent = block.textContent;
  block.replaceWith(diagram);
}
// Wide diagrams shrink to the column's width, so wrapped messages keep their text readable.
mermaid.initialize({ startOnLoad: false, theme: 'neutral', sequence: { wrap: true, width: 130, actorMargin: 30 } });
mermaid.run();
