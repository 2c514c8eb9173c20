import Foundation
import Kernel

// A cell whose lines are labelled, as in «Предмет: 3D/VR», is read without guessing.
// The export writes it where a plain one would be misread.

extension HallCell {
    /// The group of a whole class's lesson that shares its hour with another lesson.
    static let wholeClass: String = "весь класс"

    private enum Label: String {
        case subject = "Предмет"
        case group = "Группа"
        case teacher = "Учитель"
        case room = "Кабинет"
        case weeks = "Недели"
    }

    /// Returns the lesson of a cell that begins with its labelled subject and has only labelled lines; nil for any other cell.
    static func labelled(_ text: String) -> Part? {
        guard text.hasPrefix(Label.subject.rawValue + ":") else { return nil }
        var part: Part = Part()
        for line in text.split(whereSeparator: \.isNewline) {
            let halves: [String] = line.split(separator: ":", maxSplits: 1).map { $0.trimmingCharacters(in: .whitespaces) }
            guard halves.count == 2, !halves[1].isEmpty, let label = Label(rawValue: halves[0]) else { return nil }
            let value: String = halves[1]
            switch label {
            case .subject where part.subject.isEmpty: part.subject = value
            case .group where part.group == nil: part.group = value
            case .teacher: part.teachers.append(value)
            case .room: part.rooms.append(value)
            case .weeks where part.weeks == nil:
                guard let weeks = WeekMask(value).map(NamedWeeks.mask) ?? NamedWeeks(cell: value) else { return nil }
                part.weeks = weeks
            default: return nil
            }
        }
        return part
    }

    /// Returns a text that is read back as exactly this lesson: the plain one of a wall chart if possible, or else a labelled one.
    static func text(of part: Part) -> String {
        let mask: String? = part.weeks?.mask(inCycleOf: 2).text
        let weeks: String? = mask.map { ["10": "нечётная неделя", "01": "чётная неделя"][$0] ?? $0 }
        let rooms: [String] = part.rooms.map { $0.first?.isNumber == true ? "каб. \($0)" : $0 }
        let lines: [String?] = [part.subject, part.group, weeks]
        let plain: String = (lines.compactMap(\.self) + part.teachers + rooms).joined(separator: "\n")
        let words: HallWords = HallWords(plain)
        if let read = HallCell(plain), read.parts == [part], read.hasSubjects, read.doubtfulSubjects.isEmpty, !isDitto(plain),
            part.subject.first?.isLetter == true, words.hour == nil, words.label == nil
        {
            return plain
        }
        let single: [(Label, String?)] = [(.subject, part.subject), (.group, part.group), (.weeks, weeks)]
        let all: [(Label, String?)] = single + part.teachers.map { (.teacher, $0) } + part.rooms.map { (.room, $0) }
        return all.compactMap { label, value in value.map { "\(label.rawValue): \($0)" } }.joined(separator: "\n")
    }
}

extension HallWords {
    /// Returns a column's title that is read back as this class. `7Б` stands alone, but `11` and `10ИНЖ` need the word «класс».
    static func title(of name: ClassName) -> String {
        HallWords(name.compact).schoolClass?.name == name.compact ? name.compact : name.compact + " класс"
    }
}
