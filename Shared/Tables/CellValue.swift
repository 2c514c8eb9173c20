import Foundation
import Kernel

/// The type of a column's values, which normalizes the many ways of writing them.
public enum CellValue: Sendable {
    /// Anything, kept as it is.
    case text
    /// A name or a title: blanks within are single ones.
    case line
    /// A line that is often a number, as a room is: a spreadsheet's `101.0` comes out as `101`.
    case label
    /// Surname, name and patronymic in one cell.
    case fullName
    /// A date, normalized to `2013-05-14`.
    case day
    /// A class's name, normalized to `7Б`.
    case className
    /// The grades that something is made for, `7` or `7-9`, as written. A title or the name of a sheet may say them: «7 класс».
    case grades
    /// An hour by the clock; comes out as `08:30`.
    case time
    /// A time range, `8.30–9.15`, which gives a start and an end.
    case hours
    /// An identifying number, whose digits are text and not a quantity.
    case number
    /// How many there are of something: `30 экз.` comes out as `30`.
    case count
    /// A quantity or a sum; comes out as `1250.00`.
    case decimal
    /// A sum of money that may be a debt, written as ``WrittenBalance`` reads it.
    case balance
    /// One of a few words, each with all that people write for it.
    case word([(word: String, written: [String])])

    public static let gender = CellValue.word([
        ("f", ["f", "female", "ж", "жен", "женский", "женщина", "девочка", "девушка", "дев"]),
        ("m", ["m", "male", "м", "муж", "мужской", "мужчина", "мальчик", "юноша", "мал"]),
    ])

    /// A day of the week, or a day off; comes out as `mon` … `sun` or `holiday`.
    public static let weekday = CellValue.word(
        WeekdayName.all.map { (word: $0.code, written: [$0.shortRussian, $0.russian]) }
            + [(word: "holiday", written: ["выходной", "праздник", "каникулы"])])

    /// Whether its values add up, so that a merged cell counts once.
    var isQuantity: Bool {
        switch self {
        case .count, .decimal, .balance: true
        default: false
        }
    }

    /// Returns the number that a row adds to the column's total, or that a total states; nil where the cell has none.
    func addend(in cell: String) -> Decimal? {
        guard case .balance = self, cell.contains(where: \.isNumber), let sum = WrittenBalance.sum(read(cell).text) else {
            return Totals.number(in: cell)
        }
        return Decimal(sum.kopecks) / 100
    }

    /// - Returns: the value as programs read it; as it was written, with the reason, where it cannot be one.
    func read(_ written: String) -> (text: String, refused: Sentence?) {
        if case .text = self { return (written, nil) }
        let written: String = if case .line = self { written.plain } else { NumberSpelling.narrowed(written.plain) }
        guard !written.isEmpty else { return ("", nil) }
        switch self {
        case .text, .line: return (written, nil)
        case .label, .grades: return (NumberSpelling.label(written), nil)
        case .fullName:
            guard PersonName(written: written) == nil else { return (written, nil) }
            return (
                written,
                Sentence("It cannot be told which word is the surname: write surname, name and patronymic into columns of their own.")
            )
        case .day:
            do throws(WrittenDay.Refused) { return (try WrittenDay(written).day.iso, nil) } catch {
                return (written, Self.sentence(error))
            }
        case .className:
            guard let name = ClassName(written) else { return (written, Sentence("This is no class: write it like 7Б.")) }
            return (name.compact, nil)
        case .time:
            guard let time = Self.time(written) else { return (written, Sentence("This is no hour: write it like 8:30.")) }
            return (time.iso, nil)
        case .hours:
            let ends = written.matches(of: /\d{1,2}[:.,]\d{2}(:\d{2})?/).compactMap { Self.time(String($0.output.0)) }
            guard ends.count == 2 else { return (written, Sentence("These are no hours: write them like 8:30–9:15.")) }
            return ("\(ends[0].iso)–\(ends[1].iso)", nil)
        case .number: return Self.number(written)
        case .count:
            let (text, refused) = Self.number(written)
            return (NumberSpelling.quantity(text), refused)
        case .decimal, .balance: return (Self.decimal(written), nil)
        case .word(let words):
            let bare = NumberSpelling.label(written).lowercased().filter { $0.isLetter || $0.isNumber }
            return (words.first { $0.written.contains(bare) }?.word ?? written, nil)
        }
    }

    /// Parses `8:30`, `8.30`, `8-30`, `08:30:00`, or a spreadsheet's unformatted time, a fraction of a day.
    /// A time that was typed as a number has lost its last zeros: `8,3` is 8:30, and `9` is 9:00.
    private static func time(_ written: String) -> TimeOfDay? {
        if let time = TimeOfDay(written.replacing("-", with: ":")) { return time }
        if let (_, hour, minutes) = written.wholeMatch(of: /([0-9]{1,2})(?:[.,]([0-9]{1,2}))?/)?.output,
            Int(hour) ?? 0 >= 6
        {
            return TimeOfDay("\(hour):\(((minutes ?? "") + "00").prefix(2))")
        }
        guard written.wholeMatch(of: /0[.,]\d{3,}/) != nil, let part = Double(written.replacing(",", with: ".")) else { return nil }
        return TimeOfDay(minutes: Int((part * 1440).rounded()))
    }

    private static func sentence(_ refused: WrittenDay.Refused) -> Sentence {
        switch refused {
        case .unreadable: Sentence("Enter a date like 14.05.2013.")
        case .ambiguous: Sentence("This may be two days, for some countries write the month first: write it like 14.05.2013.")
        case .notInCalendar: Sentence("There is no such day in the calendar: write it like 14.05.2013.")
        case .tooFar: Sentence("Enter a year between 1900 and 2199.")
        }
    }

    private static func number(_ written: String) -> (text: String, refused: Sentence?) {
        if written.last?.isNumber == false, let (digits, unit) = counted(written),
            countUnits.contains(unit) || digits.count == 4 && ["г", "год", "года"].contains(unit)
        {
            return (digits, nil)
        }
        let written: String = NumberSpelling.label(written)
        // A regular expression is compiled at each use, which costs more than all else in a row; most cells need none.
        guard written.contains("+") else { return (written, nil) }
        // 7,91612E+10: what was behind the shown digits is lost.
        if written.wholeMatch(of: /\d([.,]\d+)?[eEеЕ]\+\d+/) != nil {
            return (written, Sentence("A spreadsheet has shortened this number: make the column text, or wider, and save the file anew."))
        }
        return (written, nil)
    }

    private static let countUnits: Set<String> = [
        "шт", "штук", "штуки", "экз", "экземпляр", "экземпляра", "экземпляров", "чел", "балл", "балла", "баллов",
    ]
    /// The units that may be dropped after a number; not kilograms or kilojoules, which would change its scale.
    static let units = countUnits.union([
        "₽", "р", "руб", "рубль", "рубля", "рублей", "ккал", "kcal", "г", "гр", "грамм", "граммов", "g", "мл",
    ])

    /// `30 экз.` as its number and its unit, in lower case and without the point.
    private static func counted(_ written: String) -> (number: String, unit: String)? {
        let number = written.prefix { !$0.isLetter && $0 != "₽" }
        guard number.contains(where: \.isNumber), number.endIndex < written.endIndex else { return nil }
        return (String(number).cell, written[number.endIndex...].lowercased().filter { $0 != "." })
    }

    /// A value in the form in which people write it: `14.05.2013`, `16,13`.
    public func shown(_ value: String) -> String {
        switch self {
        case .decimal, .balance: if Double(value) != nil { return value.replacing(".", with: ",") }
        default: break
        }
        guard value.utf8.count >= 10, value.utf8.dropFirst(4).first == 45, Day(String(value.prefix(10))) != nil else { return value }
        return value.prefix(10).split(separator: "-").reversed().joined(separator: ".") + value.dropFirst(10)
    }

    /// Normalizes a number: drops spaces and the unit, and makes a decimal comma a point. Other texts are unchanged.
    private static func decimal(_ written: String) -> String {
        var bare = written.filter { !$0.isWhitespace }
        if let (number, unit) = counted(bare), units.contains(unit) { bare = number }
        bare = NumberSpelling.sum(bare).replacing("−", with: "-")
        if bare.count(where: { $0 == "," }) == 1, !bare.contains(".") { bare = bare.replacing(",", with: ".") }
        return bare == written || bare.wholeMatch(of: /[+-]?\d+(\.\d+)?/) == nil ? written : bare
    }
}
