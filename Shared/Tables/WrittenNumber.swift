import Foundation
import Kernel

/// What a cell of a spreadsheet shows for the number in it.
enum WrittenNumber {
    /// How a cell shows numbers, as far as lists need to know.
    enum Format: Sendable, Equatable {
        case plain
        /// A day, a time, or both.
        case date
        /// `000000`: so many digits, with zeros in front.
        case zeros(Int)
        /// The time alone.
        case time
        /// `0.00`: rounded to so many decimals.
        case decimals(Int)
        /// `0.0%`
        case percent(decimals: Int)
        /// `# ?/?`, with the greatest denominator.
        case fraction(Int)

        /// - Parameter code: `dd\.mm\.yyyy;@`, as office files keep it.
        init(code: String) {
            let first = code.prefix(255).prefix { $0 != ";" }
            var bare = ""
            var isQuoted = false
            var isEscaped = false
            var isBracketed = false
            for character in first {
                if isEscaped { isEscaped = false; continue }
                switch character {
                case "\\", "_", "*": isEscaped = !isQuoted
                case "\"": isQuoted.toggle()
                case "[" where !isQuoted: isBracketed = true
                case "]" where !isQuoted: isBracketed = false
                default: if !isQuoted, !isBracketed { bare.append(character) }
                }
            }
            let lower = bare.lowercased()
            let decimals = min(15, lower.drop { $0 != "." }.count { "0#?".contains($0) })
            if lower.contains("general") || lower.contains("e+") || lower.contains("e-") {
                self = .plain
            } else if lower.contains(where: { "ymdhs".contains($0) }) {
                self = lower.contains { "yd".contains($0) } || !lower.contains(":") ? .date : .time
            } else if lower.contains("%") {
                self = .percent(decimals: decimals)
            } else if lower.contains("?/") {
                let denominator = lower.drop { $0 != "/" }.dropFirst()
                self = .fraction(Int(denominator).map { min(max(1, $0), 999) } ?? (denominator.count > 1 ? 99 : 9))
            } else if lower.count(where: { $0 == "0" }) > 1, lower.allSatisfy({ "0-() ".contains($0) }) {
                self = .zeros(min(30, lower.count { $0 == "0" }))
            } else {
                self = lower.contains { "0#".contains($0) } ? .decimals(decimals) : .plain
            }
        }

        /// Creates one of Excel's built-in formats, which have a number instead of a code.
        init(builtIn number: Int) {
            switch number {
            case 1, 3, 5, 6, 37, 38, 41, 42: self = .decimals(0)
            case 2, 4, 7, 8, 39, 40, 43, 44: self = .decimals(2)
            case 9, 10: self = .percent(decimals: number == 9 ? 0 : 2)
            case 12, 13: self = .fraction(number == 12 ? 9 : 99)
            case 18...21, 45...47: self = .time
            case 14...17, 22, 27...36, 50...58: self = .date
            default: self = .plain
            }
        }
    }

    /// - Parameters:
    ///   - text: as the file keeps it: `41408`, `16.129999999999999`, `4.1E-2`.
    ///   - startsIn1904: whether the file counts days from 1904, as Macs did.
    static func text(_ text: String, _ format: Format, startsIn1904: Bool = false) -> String {
        guard let value = Double(text), value.isFinite else { return text }
        switch format {
        case .date: return moment(value + (startsIn1904 && value >= 1 ? 1462 : 0)) ?? plain(value)
        case .time: return moment(value.truncatingRemainder(dividingBy: 1)) ?? plain(value)
        case .decimals(let count): return rounded(value, to: count)
        case .percent(let decimals): return rounded(value * 100, to: decimals) + "%"
        case .fraction(let greatest): return fraction(value, greatest)
        case .zeros(let count):
            let digits = plain(value)
            return String(repeating: "0", count: max(0, count - digits.count)) + digits
        case .plain: return plain(value)
        }
    }

    /// Returns a number as its cell shows it, for a file that stores the displayed text and no format.
    static func text(_ text: String, shownAs shown: String, isPercentage: Bool) -> String {
        // A number that is shown with zeros in front is a name for somebody, and meant as it is shown.
        if shown.first == "0", shown.count > 1, shown.utf8.allSatisfy({ (48...57).contains($0) }) { return shown }
        guard let value = Double(text), value.isFinite else { return text }
        if shown.contains("/") { return shown }
        let number = isPercentage ? value * 100 : value
        let digits = shown.filter { $0.isASCII && $0.isNumber }
        // Whether a comma parts thousands or decimals is seen from which of the two gives the digits that are shown.
        let behind = shown.reversed().drop { !$0.isNumber }.prefix(while: \.isNumber).count
        let decimals = [0, min(15, behind)].first { Double(digits) == Double(rounded(abs(number) * pow(10, Double($0)), to: 0)) }
        return rounded(number, to: decimals ?? 15) + (isPercentage ? "%" : "")
    }

    /// Rounds half up, as a spreadsheet does: 1.005 is 1.01. Trailing zeros are left out.
    private static func rounded(_ value: Double, to decimals: Int) -> String {
        guard value.isFinite else { return "\(value)" }
        let scale = pow(10, Double(decimals))
        guard value != value.rounded(), abs(value * scale) < 1e14, let scaled = Double(String(format: "%.15g", value * scale)) else {
            return plain(value)
        }
        return plain(scaled.rounded() / scale)
    }

    private static func fraction(_ value: Double, _ greatest: Int) -> String {
        let whole = abs(value).rounded(.down)
        let part = abs(value).truncatingRemainder(dividingBy: 1)
        func miss(_ denominator: Int) -> Double { abs((part * Double(denominator)).rounded() / Double(denominator) - part) }
        let denominator = (1...greatest).min { miss($0) < miss($1) - 1e-12 } ?? 1
        guard denominator > 1 else { return plain(value.rounded()) }
        return (value < 0 ? "-" : "") + (whole > 0 ? plain(whole) + " " : "")
            + "\(Int((part * Double(denominator)).rounded()))/\(denominator)"
    }

    /// Reformats `2013-05-14T00:00:00.000` like other date cells. A date in 1899 means a time alone.
    static func moment(iso: String) -> String {
        let parts = iso.split(separator: "T")
        guard parts.count == 2 else { return iso }
        let time = parts[1].prefix(8).hasSuffix(":00") && parts[1].count >= 8 ? parts[1].prefix(5) : parts[1].prefix(8)
        return parts[0].hasPrefix("1899-") ? String(time) : time == "00:00" ? String(parts[0]) : "\(parts[0]) \(time)"
    }

    /// `PT08H30M00S` is `08:30`.
    static func time(duration: String) -> String? {
        let parts = duration.split(whereSeparator: \.isLetter).compactMap { Double($0) }
        guard parts.count == 3 else { return nil }
        return moment(((parts[0] * 3600 + parts[1] * 60 + parts[2]) / 86_400).truncatingRemainder(dividingBy: 1))
    }

    /// Formats a number with the fifteen digits that spreadsheets keep: `1` and not `1.0`.
    static func plain(_ value: Double) -> String {
        if value == value.rounded(), abs(value) < 1e15 { return "\(Int64(value))" }
        let text = String(format: "%.15g", value)
        return text.contains("e") && abs(value) < 1e100 && abs(value) > 1e-100 ? "\(Decimal(value))" : text
    }

    /// Formats a serial date as `2013-05-14`, with its time if any, or as a time alone; nil when it is out of range.
    private static func moment(_ value: Double) -> String? {
        guard (0...100_000).contains(value) else { return nil }
        let seconds = Int((value * 86_400).rounded())
        let (days, rest) = seconds.quotientAndRemainder(dividingBy: 86_400)
        let two = { (number: Int) in number < 10 ? "0\(number)" : "\(number)" }
        let time = "\(two(rest / 3600)):\(two(rest / 60 % 60))" + (rest % 60 == 0 ? "" : ":\(two(rest % 60))")
        if days == 0 { return time }
        guard let day = try? WrittenDay.day(serial: days) else { return nil }
        return rest == 0 ? day.iso : "\(day.iso) \(time)"
    }
}
