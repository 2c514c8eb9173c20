public import Foundation
public import Kernel

// An input without a label is one that no `Field` shows: a hidden one, a button, a cell of a table, a parameter of a query.

extension Input {
    /// An input that is typed as one text, which `read` gets tidied and never empty.
    fileprivate static func typed(
        _ definition: InputDefinition, tidy: @escaping @Sendable (String) -> String = TypedText.line,
        write: @escaping @Sendable (Value, Visit) -> String, read: @escaping @Sendable (String) throws -> Value
    ) -> Input {
        Input(
            definition: definition,
            parse: { sent, _ in
                guard let text = sent.texts.first.map(tidy), !text.isEmpty else { return nil }
                if let maximum = definition.maximumLength, text.count > maximum {
                    throw InputError(.tr("Write up to %@ characters.", maximum))
                }
                return try read(text)
            },
            write: write)
    }

    /// One of a fixed list of values; `text` is what the form sends for it.
    public static func choice(
        _ name: String, _ label: Phrase? = nil, among options: [(text: String, value: Value, title: Phrase?)], hint: Phrase? = nil
    ) -> Input where Value: Equatable {
        let error = Phrase.tr("Choose one.")
        let definition = InputDefinition(
            name: name, control: .choice, label: label, hint: hint, missing: error,
            summary: "one of: " + options.map(\.text).joined(separator: ", "), options: options.map { ($0.text, $0.title) })
        return typed(definition, write: { value, _ in options.first { $0.value == value }?.text ?? "" }) { text in
            guard let option = options.first(where: { $0.text == text }) else { throw InputError(error) }
            return option.value
        }
    }

    /// One of some cases of an enumeration, sent as its raw value.
    public static func choice(
        _ name: String, _ label: Phrase? = nil, of cases: [Value], hint: Phrase? = nil, title: (Value) -> Phrase? = { _ in nil }
    ) -> Input where Value: RawRepresentable & Equatable, Value.RawValue: CustomStringConvertible {
        choice(name, label, among: cases.map { ($0.rawValue.description, $0, title($0)) }, hint: hint)
    }
}

extension Input<String> {
    /// One line: spaces around it are dropped, and any run of spaces or line ends within it is one space.
    /// With `keepsSpaces` those within it stay, for a text that is compared with what is stored.
    public static func line(
        _ name: String, _ label: Phrase? = nil, maximumLength: Int, keepsSpaces: Bool = false, hint: Phrase? = nil
    ) -> Input {
        let definition = InputDefinition(
            name: name, control: .line, label: label, hint: hint, missing: .tr("Fill in this field."), summary: "a line of text",
            maximumLength: maximumLength)
        let tidy: @Sendable (String) -> String = { keepsSpaces ? TypedText.lines($0) : TypedText.line($0) }
        return typed(definition, tidy: tidy, write: { text, _ in text }, read: { $0 })
    }

    /// Several lines: spaces around them are dropped, and every line ends with a line feed alone.
    public static func text(_ name: String, _ label: Phrase? = nil, maximumLength: Int, hint: Phrase? = nil) -> Input {
        let definition = InputDefinition(
            name: name, control: .area, label: label, hint: hint, missing: .tr("Write at least a word."), summary: "lines of text",
            maximumLength: maximumLength)
        return typed(definition, tidy: TypedText.lines, write: { text, _ in text }, read: { $0 })
    }

    /// A password or a key, exactly as it was sent. It is never shown again.
    public static func secret(_ name: String, _ label: Phrase? = nil, maximumLength: Int, hint: Phrase? = nil) -> Input {
        let definition = InputDefinition(
            name: name, control: .password, label: label, hint: hint, missing: .tr("Fill in this field."), summary: "a secret",
            maximumLength: maximumLength)
        return typed(definition, tidy: { $0 }, write: { _, _ in "" }, read: { $0 })
    }

    /// A text as it was sent, for a command that checks it itself. An empty text is a value too, and none is refused.
    ///
    /// `isTrimmed` drops the spaces around it; `cutTo` then drops what stands behind so many characters.
    public static func raw(
        _ name: String, _ label: Phrase? = nil, isTrimmed: Bool = false, cutTo length: Int? = nil, hint: Phrase? = nil
    ) -> Input {
        let definition = InputDefinition(
            name: name, control: .line, label: label, hint: hint, missing: .tr("Fill in this field."), summary: "a text",
            maximumLength: length, autocomplete: nil)
        return Input(
            definition: definition,
            parse: { sent, _ in
                guard let text = sent.texts.first else { return nil }
                let kept = isTrimmed ? text.trimmingCharacters(in: .whitespacesAndNewlines) : text
                return length.map { String(kept.prefix($0)) } ?? kept
            },
            write: { text, _ in text })
    }

    /// The number of an account or a document, however its digits are grouped: «1577-720-574», «№ 1577 720 574».
    public static func digits(_ name: String, _ label: Phrase? = nil, count: Int, hint: Phrase? = nil) -> Input {
        let error = Phrase.tr("Enter all %@ digits.", count)
        let definition = InputDefinition(
            name: name, control: .line, label: label, hint: hint, missing: error, summary: "\(count) digits", inputMode: "numeric")
        return typed(definition, write: { digits, _ in digits }) { text in
            guard let digits = text.groupedDigits, digits.count == count else { throw InputError(error) }
            return digits
        }
    }
}

extension Input<Int> {
    /// A whole number, with or without spaces between its thousands.
    public static func whole(_ name: String, _ label: Phrase? = nil, in range: ClosedRange<Int>, hint: Phrase? = nil) -> Input {
        let error = Phrase.tr("A whole number from %@ to %@.", range.lowerBound, range.upperBound)
        let definition = InputDefinition(
            name: name, control: .line, label: label, hint: hint, missing: error,
            summary: "a whole number from \(range.lowerBound) to \(range.upperBound)", inputMode: range.lowerBound < 0 ? nil : "numeric")
        return typed(definition, write: { number, _ in "\(number)" }) { text in
            guard let number = TypedText.whole(text), range.contains(number) else { throw InputError(error) }
            return number
        }
    }
}

extension Input<Money> {
    /// A sum in roubles, as ``Kernel/Money`` reads it: «17.5 р», «1 200,00».
    public static func sum(_ name: String, _ label: Phrase? = nil, in range: ClosedRange<Money>, hint: Phrase? = nil) -> Input {
        let error = Phrase { visit in
            let least = visit.format.money(range.lowerBound)
            let most = visit.format.money(range.upperBound)
            return range.lowerBound == Money(kopecks: 1)
                ? visit.tr("Write a sum above zero and up to %@.", most) : visit.tr("Write a sum of %@ to %@.", least, most)
        }
        let definition = InputDefinition(
            name: name, control: .money, label: label, hint: hint, missing: error,
            summary: "roubles from \(range.lowerBound) to \(range.upperBound)")
        return typed(definition, write: { sum, visit in visit.format.amount(sum) }) { text in
            guard let sum = Money(text), range.contains(sum) else { throw InputError(error) }
            return sum
        }
    }

    /// A sum above zero.
    public static func sum(_ name: String, _ label: Phrase? = nil, upTo maximum: Money, hint: Phrase? = nil) -> Input {
        sum(name, label, in: Money(kopecks: 1)...maximum, hint: hint)
    }
}

extension Input<Day> {
    /// A day of ``Kernel/Day/range``, from a browser's calendar or as people write it: `2026-11-20`, «20.11.2026», «20 ноября 2026».
    public static func day(_ name: String, _ label: Phrase? = nil, hint: Phrase? = nil) -> Input {
        let definition = InputDefinition(
            name: name, control: .day, label: label, hint: hint, missing: .tr("Enter a date."), summary: "a day, as 2026-11-20")
        return typed(definition, write: { day, _ in day.iso }) { text in
            if let day = Day(text) { return day }
            let unreadable = InputError(.tr("Enter a date like 14.05.2013."))
            // Bare digits are a day to a spreadsheet alone.
            guard Int(text) == nil else { throw unreadable }
            do throws(WrittenDay.Refused) { return try WrittenDay(text).day } catch {
                throw error == .tooFar ? InputError(.tr("Enter a year between 1900 and 2199.")) : unreadable
            }
        }
    }

    /// Returns the input limited to days within this offset from the school's today: `-400...400`.
    public func within(days: ClosedRange<Int>) -> Input {
        let error = Phrase { visit in
            let first = visit.today + days.lowerBound
            let last = visit.today + days.upperBound
            let year = first.year == last.year ? visit.today.year : 0
            return visit.tr("A day from %@ to %@.", visit.format.date(first, thisYear: year), visit.format.date(last, thisYear: year))
        }
        return checked(error) { day, visit in days.contains(visit.today.days(until: day)) }
            .changed { $0.definition.summary += ", \(days.lowerBound) to \(days.upperBound) days from today" }
    }
}

extension Input<TimeOfDay> {
    /// A time on the school's clock: «8:30», «08.30», «8-30».
    public static func time(_ name: String, _ label: Phrase? = nil, hint: Phrase? = nil) -> Input {
        let error = Phrase.tr("A time like 9:00.")
        let definition = InputDefinition(
            name: name, control: .line, label: label, hint: hint, missing: error, summary: "a time, as 08:30", type: "time",
            autocomplete: nil)
        return typed(definition, write: { time, _ in time.iso }) { text in
            guard let time = TimeOfDay(String(text.map { "- ,".contains($0) ? ":" : $0 })) else { throw InputError(error) }
            return time
        }
    }
}

extension Input<UUID> {
    /// The identifier of something. Whether the reader may name it is for the handler to check.
    public static func identifier(_ name: String, _ label: Phrase? = nil, hint: Phrase? = nil) -> Input {
        let error = Phrase.tr("Choose one.")
        let definition = InputDefinition(name: name, control: .choice, label: label, hint: hint, missing: error, summary: "a UUID")
        return typed(definition, write: { id, _ in id.text }) { text in
            guard let id = UUID(uuidString: text) else { throw InputError(error) }
            return id
        }
    }
}

extension Input<Bool> {
    /// A box, or a button with a name; false when it was not sent.
    ///
    /// - Parameters:
    ///   - name: as it stands in the form.
    ///   - value: what the page sends for it. Programs may say `yes`, `on`, `true` or `1`, and `no`, `off`, `false` or `0`.
    public static func tick(_ name: String, value: String = "yes") -> Input {
        let error = Phrase.tr("Choose one.")
        let definition = InputDefinition(
            name: name, control: .line, label: nil, hint: nil, missing: error, summary: "\(value) or true; otherwise false or nothing")
        let yes = ["yes", "on", "true", "1", value]
        let no = ["no", "off", "false", "0", ""]
        let tick = Input(
            definition: definition,
            parse: { sent, _ in
                guard sent.texts.allSatisfy({ yes.contains($0) || no.contains($0) }) else { throw InputError(error) }
                return sent.texts.contains(where: yes.contains)
            },
            write: { isTicked, _ in isTicked ? value : "" })
        return tick.or(false)
    }

    /// `?saved=1`, which marks a page shown after its form was accepted.
    public static var saved: Input { tick("saved", value: "1") }
}

extension Input<FormFile> {
    /// A file of a form with `enctype="multipart/form-data"`; its route says how large it may be.
    ///
    /// `accept` is what a browser offers first, as `.csv,text/csv`; nothing is refused by it.
    public static func file(_ name: String, _ label: Phrase? = nil, accept: String? = nil, hint: Phrase? = nil) -> Input {
        let definition = InputDefinition(
            name: name, control: .file, label: label, hint: hint, missing: .tr("Choose a file."), summary: "a file", accept: accept)
        return Input(definition: definition, parse: { sent, _ in sent.files.first }, write: { _, _ in "" })
    }
}
