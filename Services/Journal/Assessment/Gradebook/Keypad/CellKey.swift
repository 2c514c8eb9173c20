import Events

/// A keypad key that edits one pupil's cell. It changes only its own part of the cell: «5» after «оп» gives «оп 5».
enum CellKey: Sendable, Equatable {
    case mark(String)
    /// A second mark for the same work: `4/3` (MK-2).
    case second(String)
    /// Another attempt: `2→4` (MK-6).
    case retake(String)
    case sign(AttendanceState, AbsenceReason?)
    /// «Точка»: a dot for a mark that the pupil still owes (MK-4).
    case owed
    case comment(String?)
    case erase

    static let numbers = ["5", "4", "3", "2", "1"]

    /// All keys, each with the text that its button sends.
    static let all: [(text: String, key: CellKey)] =
        (numbers + ["зач", "незач"]).map { ($0, .mark($0)) } + numbers.map { ("/" + $0, .second($0)) }
        + numbers.map { ("→" + $0, .retake($0)) } + [
            ("н", .sign(.absent, nil)), ("оп", .sign(.late, nil)), ("б", .sign(.excused, .illness)), ("у/п", .sign(.excused, .valid)),
            ("н/п", .sign(.absent, .notValid)), ("•", .owed), ("comment", .comment(nil)), ("erase", .erase),
        ]

    /// The mark that it gives.
    var mark: String? {
        switch self {
        case .mark(let value), .second(let value), .retake(let value): value
        case .sign, .owed, .comment, .erase: nil
        }
    }

    /// Returns the cell after the press; nil if the key needs a mark and the cell has none. The press is idempotent.
    func applied(to cell: CellEntry) -> CellEntry? {
        func with(_ parts: [[String]], comment: String?) -> CellEntry {
            CellEntry(
                mark: CellMarks(parts: parts).text, comment: comment, attendance: cell.attendance, lateMinutes: cell.lateMinutes,
                reason: cell.reason)
        }
        switch self {
        case .mark(let value):
            return with([[value]], comment: cell.comment)
        case .second(let value):
            return cell.marks.map { with($0.parts.prefix(1) + [[value]], comment: cell.comment) }
        case .retake(let value):
            guard let parts = cell.marks?.parts, let attempts = parts.last else { return nil }
            if attempts.count > 1, attempts.last == value { return cell }
            // A comment is about the newest attempt of the first part.
            let again = Array(attempts.prefix(CellMarks.maximumAttempts - 1)) + [value]
            return with(parts.dropLast() + [again], comment: parts.count > 1 ? cell.comment : nil)
        case .sign(let state, let reason):
            return state == cell.attendance && reason == cell.reason ? cell : cell.attending(state, reason)
        case .owed:
            return CellEntry(
                mark: nil, comment: nil, attendance: cell.attendance, lateMinutes: cell.lateMinutes, reason: cell.reason,
                owed: OwedMark(due: cell.owed?.due))
        case .comment(let text):
            return cell.marks.map { with($0.parts, comment: text) }
        case .erase:
            return .empty
        }
    }
}
