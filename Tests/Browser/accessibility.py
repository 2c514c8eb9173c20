"""Checks of a loaded page for readers with poor sight or a screen reader: axe-core's rules, and the layout with enlarged text."""

from axe_playwright_python.base import AXE_SCRIPT
from playwright.sync_api import Page

#: The browser's default font size in pixels.
USUAL_SIZE = 16

# Only the violations leave the browser: the whole report takes longer to transfer than to make.
AXE = """async enabled => {
    const runOnly = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa'], rules = {'color-contrast': {enabled}};
    const {violations} = await axe.run({runOnly, rules, resultTypes: ['violations'], preload: false, iframes: false, selectors: false});
    return violations.map(({id, nodes}) => `axe ${id}, ${nodes.length} times: ${nodes[0].html.slice(0, 160)}`);
}"""

# Folds are opened for the measurement, because what they hold must fit too.
LAYOUT = """() => {
    const root = document.documentElement, wrong = [], lines = [];
    const folds = [...document.querySelectorAll('main details:not([open], .confirm, .why, [data-lazy])')];
    for (const fold of folds) fold.open = true;
    const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT), range = new Range();
    const isClipped = element => {
        const style = element && getComputedStyle(element);
        return style && (style.clipPath !== 'none' || style.overflowX !== 'visible' || isClipped(element.parentElement));
    };
    for (let text; text = texts.nextNode();) {
        const element = text.parentElement, words = text.data.trim().slice(0, 30);
        if (!words || element.closest('svg, .skip, .book-foot') || !element.checkVisibility() || isClipped(element)) continue;
        range.selectNode(text);
        const isInBar = Boolean(element.closest('.tabs-foot, body > .help'));
        for (const box of range.getClientRects()) lines.push({box, words, isInBar});
    }
    const help = document.querySelector('body > .help');
    if (help) lines.push({box: help.getBoundingClientRect(), words: '?', isInBar: true});
    const outside = lines.find(({box}) => box.right > root.clientWidth + 1 || box.left < -1);
    if (outside) wrong.push(`«${outside.words}» is beyond the edge`);
    if (root.scrollWidth > root.clientWidth) wrong.push(`scrolls sideways by ${root.scrollWidth - root.clientWidth}`);
    // The boxes of neighbouring lines share their leading.
    const overlap = (a, b) => Math.min(a.right, b.right) - Math.max(a.left, b.left) > 2
        && Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > Math.min(a.height, b.height) / 2;
    for (const one of lines) {
        const other = lines.find(line => line.words !== one.words && line.isInBar === one.isInBar && overlap(line.box, one.box));
        if (other) { wrong.push(`«${other.words}» covers «${one.words}»`); break; }
    }
    for (const fold of folds) fold.open = false;
    return [parseFloat(getComputedStyle(root).fontSize), wrong];
}"""


def axe_violations(page: Page, with_contrast: bool) -> list[str]:
    """Returns the rules of WCAG 2.2, levels A and AA, that axe-core finds broken. Contrast is the slowest rule to check."""
    page.evaluate(f"{AXE_SCRIPT}; undefined")
    return page.evaluate(AXE, with_contrast)


def large_text_faults(page: Page) -> list[str]:
    """Returns what overflows or overlaps when the browser's text size is 150 % and 200 %."""
    tools = page.context.new_cdp_session(page)
    wrong = []
    for percent in (150, 200):
        wanted = USUAL_SIZE * percent // 100
        tools.send("Page.setFontSizes", {"fontSizes": {"standard": wanted}})
        size, faults = page.evaluate(LAYOUT)
        assert size >= wanted, "the text was not enlarged"
        wrong += [f"with text at {percent} %, {fault}" for fault in faults]
    tools.send("Page.setFontSizes", {"fontSizes": {"standard": USUAL_SIZE}})
    tools.detach()
    return wrong
