import Directory
import Kernel

/// The paths of an SVG in which the classes of a grade stand side by side, filled from below with a sign for each
/// pupil.
struct SeatDrawing: Encodable, Sendable, Equatable {
    struct Letter: Encodable, Sendable, Equatable {
        let text: String
        let x: Int
        let y: Int
    }

    let width: Int
    let height: Int
    private(set) var dots = ""
    private(set) var specks = ""
    private(set) var rings = ""
    private(set) var crosses = ""
    private(set) var letters: [Letter] = []

    /// The maximum number of rows in the drawing; a larger class gets more columns instead.
    private static let maximumRows = 18
    /// In pixels.
    private static let column = 8
    private static let row = 9
    private static let gap = 3
    private static let caption = 18

    /// - Parameter largest: the size of the school's largest class, so that all grades are drawn to one scale.
    init(_ classes: [ClassPresence], largest: Int) {
        let columns = max(2, (largest + Self.maximumRows - 1) / Self.maximumRows)
        let floor = (largest + columns - 1) / columns * Self.row
        let step = columns * Self.column + Self.gap
        (width, height) = (max(0, classes.count * step - Self.gap), floor + Self.caption)
        for (index, one) in classes.enumerated() {
            for seat in 0..<one.all {
                let x = index * step + seat % columns * Self.column + Self.column / 2
                let y = floor - seat / columns * Self.row - Self.row / 2
                if seat < one.here {
                    dots += "M\(x) \(y)h0"
                } else if seat < one.here + one.others {
                    specks += "M\(x) \(y)h0"
                } else if seat < one.all - one.missing.count {
                    rings += "M\(x - 3) \(y)a3 3 0 1 0 6 0a3 3 0 1 0-6 0"
                } else {
                    crosses += "M\(x) \(y)m-2.5-2.5l5 5m0-5l-5 5"
                }
            }
            letters.append(
                Letter(text: String(one.record.name.letter.prefix(2)), x: index * step + columns * Self.column / 2, y: height - 3))
        }
    }
}
