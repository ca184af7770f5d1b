const cards = [...document.querySelectorAll("details:not(.listing)")];
const texts = cards.map((card) => card.textContent.toLowerCase());
const startsOpen = new Set(cards.filter((card) => card.open));
const search = document.querySelector("#search");

// A card matches when it has every word. A few matches are opened.
function filter() {
  const words = search.value.toLowerCase().split(/\s+/).filter(Boolean);
  cards.forEach((card, i) => (card.hidden = !words.every((word) => texts[i].includes(word))));
  const found = cards.filter((card) => !card.hidden);
  found.forEach((card) => (card.open = words.length > 0 ? found.length <= 3 : startsOpen.has(card)));
  document.querySelector("#count").textContent = `${found.length} of ${cards.length}`;
}

if (cards.length > 0) {
  cards[0].before(search.parentElement);
  search.parentElement.hidden = false;
  search.addEventListener("input", filter);
  filter();
}

// A link opens its card, even if the search has hidden that.
function reveal(hash) {
  const card = cards.find((card) => card.id && hash === `#${card.id}`);
  if (card) {
    card.hidden = false;
    card.open = true;
  }
}
document.querySelectorAll("nav a").forEach((link) => link.addEventListener("click", () => reveal(link.hash)));
reveal(location.hash);

// Paper cannot be clicked.
let folded = [];
addEventListener("beforeprint", () => {
  folded = [...document.querySelectorAll("details:not([open])")];
  folded.forEach((card) => (card.open = true));
});
addEventListener("afterprint", () => folded.forEach((card) => (card.open = false)));
