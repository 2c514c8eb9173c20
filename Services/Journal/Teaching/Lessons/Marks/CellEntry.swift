import Events
import Kernel

/// What a teacher types into one cell of the gradebook: marks, an absence, a comment; nothing else and quickly.
///
/// `5` · `5-` · `4 за доску` (a mark with a comment) · `4/3` a work of two parts · `2→4` a second attempt ·
/// `•` or `• 10.10` a mark that must come ·
/// `н` (or `нб`) absent · `б` ill · `у/п` absent with a good reason · `н/п` without one · `оп` late · `оп 10` late by ten minutes ·
/// `оп 5 мин` late by five · `оп, 5` late, with a mark (``TypedLateness``) ·
/// `зач` passed · `17/20` points, which make a mark · `+` `±` `−` homework without a mark (MK-8) ·
/// `н 4` was not there and wrote it later (MK-3). A word typed with the wrong keyboard or in Latin letters that look the same is understood
/// (``RussianTyping``).
package struct CellEntry: Sendable, Equatable {
    let marks: CellMarks?
    let owed: OwedMark?
    let comment: String?
    let attendance: AttendanceState
    let lateMinutes: Int?
    /// Why he was not there; nil while nobody has said.
    let reason: AbsenceReason?

    /// The marks as they are typed.
    var mark: String? { marks?.text }

    package static let empty = CellEntry(mark: nil, comment: nil, attendance: .present, lateMinutes: nil)

    enum Refused: Error, Equatable {
        case notUnderstood(String)
        /// Behind an absence may stand a mark, and no mere words.
        case absentWithWords
        case commentTooLong
        /// A column of a spreadsheet, which a browser without scripts pastes into one cell: `5 4 н 3`.
        case column
    }

    /// The longest comment beside a mark, in characters.
    static let longestComment = 300

    package init(
        mark: String?, comment: String?, attendance: AttendanceState, lateMinutes: Int?, reason: AbsenceReason? = nil,
        owed: OwedMark? = nil
    ) {
        marks = mark.flatMap { CellMarks($0) }
        self.owed = owed
        self.comment = comment
        self.attendance = attendance
        self.lateMinutes = lateMinutes
        self.reason = RegisterSign.reason(reason, of: attendance)
    }

    /// - Parameters:
    ///   - lesson: the day of the lesson, for a day by which a mark must come.
    ///   - rules: those of the school, which say whether there is a mark `1`.
    init(_ text: String, on lesson: Day? = nil, by rules: AssessmentRules = AssessmentRules()) throws(Refused) {
        var words = Self.words(of: text)
        var (state, minutes, reason) = (AttendanceState.present, Int?.none, AbsenceReason?.none)
        if let late = TypedLateness(words, by: rules) {
            guard late.minutes.map((1...90).contains) ?? true else { throw .notUnderstood(text) }
            (state, minutes, words) = (.late, late.minutes, late.rest)
        } else if let first = words.first, CellMarks(first) == nil,
            let word = RussianTyping.read(first, where: { RegisterSign.typed[$0] != nil }), let sign = RegisterSign.typed[word]
        {
            (state, reason) = sign
            words.removeFirst()
        }
        guard !words.isEmpty else {
            self.init(mark: nil, comment: nil, attendance: state, lateMinutes: minutes, reason: reason)
            return
        }
        let points = words.first.flatMap { WorkPoints($0) }
        if let points { words[0] = points.mark }
        if let marks = CellMarks.take(from: &words) {
            guard marks.parts.joined().allSatisfy(rules.gives) else { throw .notUnderstood(text) }
            guard words.isEmpty || !words.allSatisfy({ CellMarks($0) != nil || RegisterSign.typed[$0.lowercased()] != nil }) else {
                throw .column
            }
            let comment = [points?.text ?? "", words.joined(separator: " ")].filter { !$0.isEmpty }.joined(separator: ", ")
            guard comment.count <= Self.longestComment else { throw .commentTooLong }
            self.init(
                mark: marks.text, comment: comment.isEmpty ? nil : comment, attendance: state, lateMinutes: minutes, reason: reason)
            return
        }
        if let owed = OwedMark.take(from: &words, lesson: lesson), words.isEmpty {
            self.init(mark: nil, comment: nil, attendance: state, lateMinutes: minutes, reason: reason, owed: owed)
            return
        }
        throw state == .absent || state == .excused ? .absentWithWords : .notUnderstood(text)
    }

    /// Splits a typed text into words. The gradebook's table stays in a cell that begins with «=», as in «=25/30».
    static func words(of text: String) -> [String] { text.drop { $0 == "=" }.split(whereSeparator: \.isWhitespace).map(String.init) }

    /// The entry as the teacher would type it, to fill the cell with.
    var text: String {
        var words: [String] = []
        if let sign = RegisterSign.text(attendance, reason) { words.append(sign) }
        if let lateMinutes, attendance == .late { words.append(TypedLateness.text(ofMinutes: lateMinutes)) }
        if let mark { words.append(mark) }
        if let comment { words.append(comment) }
        if let owed { words.append(owed.text) }
        return words.joined(separator: " ")
    }

    /// The same with another word about his being there.
    func attending(_ state: AttendanceState, _ reason: AbsenceReason?) -> CellEntry {
        CellEntry(mark: mark, comment: comment, attendance: state, lateMinutes: nil, reason: reason, owed: owed)
    }
}
