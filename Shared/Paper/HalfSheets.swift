/// Puts the parts of a paper two to a sheet, with a line to cut along.
struct HalfSheets {
    let paper: Paper
    let type: Typesetter
    let words: PaperWords

    /// The sizes of text that are tried in turn.
    private static let textSizes: [Double] = [10, 9, 8]
    private static let dashLength: Double = 4

    /// A part that is too long for a half even in the smallest text takes whole sheets.
    var sheets: [Sheet] {
        var all: [Sheet] = []
        var isLowerHalfFree: Bool = false
        for part in paper.parts {
            guard let half = half(for: part) else {
                var flow = SheetFlow(part, of: paper, type, words)
                for block in part.blocks { flow.add(block) }
                all += flow.sheets
                isLowerHalfFree = false
                continue
            }
            if !isLowerHalfFree { all.append(Self.dividedSheet) }
            all[all.count - 1].drawings += half.drawings.map { $0.lowered(by: isLowerHalfFree ? half.height : 0) }
            isLowerHalfFree.toggle()
        }
        return all
    }

    private func half(for part: Paper.Part) -> Sheet? {
        for size in Self.textSizes {
            var flow = SheetFlow(part, of: paper, on: Sheet(.portrait, isHalf: true), type, words)
            flow.textSize = size
            for block in part.blocks { flow.add(block) }
            if flow.done.isEmpty { return flow.sheet }
        }
        return nil
    }

    private static var dividedSheet: Sheet {
        var sheet = Sheet(.portrait)
        for left in stride(from: Sheet.side, to: sheet.width - Sheet.side - dashLength, by: 2 * dashLength) {
            sheet.drawings.append(.frame(Sheet.Box(x: left, y: sheet.height / 2, width: dashLength, height: 0)))
        }
        return sheet
    }
}

extension Sheet.Drawing {
    fileprivate func lowered(by distance: Double) -> Sheet.Drawing {
        func moved(_ box: Sheet.Box) -> Sheet.Box { Sheet.Box(x: box.x, y: box.y + distance, width: box.width, height: box.height) }
        switch self {
        case .text(let text, let font, let left, let top, let isTurned):
            return .text(text, font, x: left, y: top + distance, isTurned: isTurned)
        case .frame(let box): return .frame(moved(box))
        case .shade(let box): return .shade(moved(box))
        }
    }
}
