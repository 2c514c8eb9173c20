import Kernel
import Spreadsheet
import Web

/// The fixed texts of a paper and the formatting of its values, in the user's language.
struct PaperWords: Sendable {
    let visit: Visit

    var school: String { visit.tr("School") }
    var period: String { visit.tr("Period") }
    var asOf: String { visit.tr("As of") }
    var contents: String { visit.tr("Table of contents") }
    var emptySheet: String { visit.tr("This sheet is left empty.") }
    var seal: String { visit.tr("Place for the seal") }

    func page(_ number: Int, of count: Int) -> String { visit.tr("Page %@ of %@ in all", number, count) }

    func page(_ number: Int, sheet: Int, of count: Int) -> String { visit.tr("Page %@ · side %@ of %@", number, sheet, count) }

    func bound(sheets count: Int) -> String {
        visit.tr("Numbered sides in this book: %@. Printed on both sides, they make leaves: %@.", count, (count + 1) / 2)
    }

    /// As papers write it: `09.12.2026`.
    func date(_ day: Day) -> String { day.iso.split(separator: "-").reversed().joined(separator: ".") }

    func text(of cell: TableCell) -> String {
        switch cell.value {
        case .text(let words): words
        case .number(let number): String(number)
        case .day(let day): date(day)
        case .hundredths(let number): twoDecimals(Int64(number))
        case .money(let sum): sum.isPossible && sum.kopecks % 100 == 0 ? format.amount(sum) + point + "00" : format.amount(sum)
        case .empty: ""
        }
    }

    private var format: Format { visit.format }
    private var point: String { format.language == .russian ? "," : "." }

    private func twoDecimals(_ hundredths: Int64) -> String {
        let (whole, rest) = hundredths.magnitude.quotientAndRemainder(dividingBy: 100)
        return "\(hundredths < 0 ? "−" : "")\(whole)\(point)\(rest < 10 ? "0" : "")\(rest)"
    }
}
