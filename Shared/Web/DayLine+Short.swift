import Kernel

extension DayLine {
    private static let shortAxis = 26
    /// What a letter of the caption takes on average, in pixels.
    private static let letterWidth = 6.4
    /// From the middle of the bell to the caption, in pixels.
    private static let besideBell = 12.0

    /// Returns the day line as an SVG 56 pixels high: entries, exits, lessons and now, without marks and money.
    ///
    /// - Parameters:
    ///   - label: the same day in words, for screen readers.
    ///   - caption: what goes on now; it stands above the line, beside the bell where there is room.
    public func shortSVG(label: String, caption: String) -> String {
        let axis = Self.shortAxis
        var drawing = #"<svg role="img" aria-label="\#(label.htmlEscaped)" xmlns="http://www.w3.org/2000/svg">"#
        drawing += line("dl-base", 0, 100, axis, axis)
        for stay in stays { drawing += line("dl-in", Self.percent(stay.from), Self.percent(stay.to), axis, axis) }
        for lesson in lessons { drawing += draw(lesson, axis: Double(axis), height: 12) }
        for door in doors {
            let sign = door.entered ? "" : "-"
            drawing += placed(at: Self.percent(door.at), #"<path class="dl-door" d="M\#(sign)5 \#(axis - 9)H0v18H\#(sign)5"/>"#)
        }
        for label in DayLine(now: now).labels({ _ in "" }) { drawing += drawBelowShortLine(label) }
        return drawing + drawCaption(caption) + "</svg>"
    }

    private func drawBelowShortLine(_ label: Label) -> String {
        let place = label.wish / Self.narrowest * 100
        switch label.kind {
        case .hour where label.text == "7": return #"<text class="dl-hour dl-hour--first" x="0" y="51">7</text>"#
        case .hour where label.text == "19": return #"<text class="dl-hour dl-hour--last" x="100%" y="51">19</text>"#
        case .hour: return #"<text class="dl-hour" x="\#(text(place))%" y="51">\#(label.text)</text>"#
        case .now:
            let shift = label.x - label.wish
            let pill = #"<rect class="dl-pill" x="\#(text(shift - 21))" y="39" width="42" height="16" rx="3"/>"#
            return line("dl-now", place, place, 16, 40)
                + placed(at: place, pill + #"<text class="dl-nowt" x="\#(text(shift))" y="51.5">\#(label.text)</text>"#)
        default: return ""
        }
    }

    /// Returns the caption's SVG: after the bell icon if it fits, else before it, else from the left edge without it.
    private func drawCaption(_ caption: String) -> String {
        func words(_ style: String, x: Double, _ words: String) -> String {
            words.isEmpty ? "" : #"<text class="\#(style)" x="\#(text(x))" y="13">\#(words.htmlEscaped)</text>"#
        }
        if let place = now.map(Self.percent) {
            let bell = #"<path class="dl-bell" transform="translate(-8 2) scale(.667)" d="\#(Self.bell)"/>"#
            let before = place / 100 * Self.narrowest
            let needed = Double(caption.count) * Self.letterWidth + Self.besideBell
            if needed <= Self.narrowest - before { return placed(at: place, bell + words("dl-say", x: Self.besideBell, caption)) }
            if needed <= before { return placed(at: place, bell + words("dl-say dl-say--before", x: -Self.besideBell, caption)) }
        }
        let most = Int(Self.narrowest / Self.letterWidth)
        return words("dl-say", x: 0, caption.count > most ? caption.prefix(most - 1) + "…" : caption)
    }

    /// A drawing in pixels around a place in percent.
    private func placed(at percent: Double, _ drawing: String) -> String {
        #"<svg x="\#(text(percent))%" overflow="visible">\#(drawing)</svg>"#
    }
}
