/// One side of A4 with all that is drawn on it. Lengths are points, from the top left corner.
struct Sheet {
    struct Box {
        let x, y, width, height: Double
    }

    enum Drawing {
        /// One line, by its top left corner; a turned one by the corner where it begins, at the bottom left.
        case text(String, Font, x: Double, y: Double, isTurned: Bool = false)
        /// A cell's border; with zero height, a horizontal rule.
        case frame(Box)
        case shade(Box)
    }

    /// The left and right margin, which leaves room for holes and stitching.
    static let side: Double = 42
    static let top: Double = 30
    /// The bottom margin, which holds the page number.
    static let bottom: Double = 40

    let width: Double
    let height: Double
    var drawings: [Drawing] = []
    /// Whether it has the page number of the sheet before.
    var sharesNumber = false
    /// The line of the contents that leads here.
    var entry: String?

    init(_ orientation: Paper.Orientation, narrowerBy cut: Double = 0, isHalf: Bool = false) {
        width = (orientation == .portrait ? 595.276 : 841.89) - cut
        height = (orientation == .portrait ? 841.89 : 595.276) / (isHalf ? 2 : 1)
    }

    var innerWidth: Double { width - 2 * Self.side }

    /// Writes lines one below the other; gives the height at which they end.
    @discardableResult
    mutating func write(_ lines: some Sequence<String>, _ font: Font, x: Double = Sheet.side, y: Double) -> Double {
        lines.reduce(y) { top, line in
            drawings.append(.text(line, font, x: x, y: top))
            return top + font.lineHeight
        }
    }
}
