// Keeps the open group's page current. A page on a disk may not fetch a file, but it may load a script.
const standing = document.getElementById("standing");
let lastBeat = null;
let liveUntil = 0;

// Called by update.js.
function show(version, source, html) {
  if (standing.dataset.version === version) return;
  const visible = [document.activeElement, ...standing.querySelectorAll("h2, p, li, tr, summary")]
    .filter((element) => standing.contains(element) && !element.closest("#status"))
    .map((element) => [element, element.getBoundingClientRect()])
    .filter(([, box]) => box.height && box.top >= 0 && box.top < innerHeight);
  const isAtTop = scrollY === 0;
  const fresh = document.createElement("div");
  fresh.innerHTML = html;
  merge(standing, fresh);
  Object.assign(standing.dataset, { version, source });
  // What the reader is looking at stays in its place, and a row goes before the text around it.
  const kept = visible.filter(([element]) => element.isConnected);
  const anchor = kept.find(([element]) => element.matches(".rows li")) ?? kept[0];
  if (anchor && !isAtTop) scrollBy(0, anchor[0].getBoundingClientRect().top - anchor[1].top);
}

// Unchanged elements stay, with their focus and selection. So does one with an id, and only its children are merged.
function merge(present, fresh) {
  const key = (element) => element.id || element.outerHTML;
  const unused = new Map([...present.children].map((element) => [key(element), element]));
  const children = [...fresh.children].map((element) => {
    const match = unused.get(key(element));
    unused.delete(key(element));
    if (match?.id) merge(match, element);
    return match ?? element;
  });
  for (const element of [...present.children]) if (!children.includes(element)) element.remove();
  children.forEach((element, place) => {
    if (present.children[place] !== element) present.insertBefore(element, present.children[place] ?? null);
  });
}

// Called by monitor.js. The monitor's clock may differ from this one, so it dates only the first beat.
function beat(source, time, patience) {
  if (source !== standing.dataset.source) liveUntil = 0;
  else if (time !== lastBeat) liveUntil = (lastBeat === null ? Math.min(time, Date.now()) : Date.now()) + patience;
  lastBeat = time;
}

function load(name) {
  return new Promise((resolve) => {
    const script = document.createElement("script");
    script.src = `${name}?${Date.now()}`;
    script.onload = script.onerror = (event) => {
      script.remove();
      resolve(event.type === "load");
    };
    document.head.append(script);
  });
}

async function refresh() {
  const isLoaded = (await load("update.js")) && (await load("monitor.js"));
  standing.classList.toggle("is-live", isLoaded && Date.now() < liveUntil);
  setTimeout(refresh, 1000);
}
refresh();
