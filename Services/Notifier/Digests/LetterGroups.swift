import Events
import Foundation
import Kernel
import Web

/// What changed about a child, in the order in which a parent needs it.
struct LetterGroups {
    let all: [LetterContent.Group]

    /// - Parameter changed: oldest first.
    init(_ changed: [Notice], works: [ChildWeek.Coming], on day: Day, isWoman: Bool, _ words: Words) {
        let maker = Maker(today: day, isWoman: isWoman, words: words)
        let marks = changed.filter { $0.kind == .mark && !$0.isEnded && $0.mark?.previousValue == nil }
        let corrected = changed.filter { $0.isEnded || $0.mark?.previousValue != nil }
        let others = changed.filter { !$0.isEnded && $0.kind != .mark }
        all = [
            (words.tr("Needs you"), others.filter(Self.needsParents).map(maker.line)),
            (words.tr("Marks"), maker.bySubject(marks.filter { $0.mark?.lessonNumber != nil })),
            (words.tr("Final marks"), marks.filter { $0.mark?.lessonNumber == nil }.map(maker.line)),
            (words.tr("Corrected"), corrected.map(maker.line)),
            (words.tr("Tests and exams ahead"), works.map(maker.planned)),
            (words.tr("How the day went"), others.filter { !Self.needsParents($0) }.map(maker.line)),
        ].filter { _, lines in !lines.isEmpty }.map(LetterContent.Group.init)
    }

    private static func needsParents(_ notice: Notice) -> Bool {
        switch notice.facts {
        case .remark, .refusal, .lowBalance, .loanReminder, .discrepancy, .documentEnds, .mealChangedByPupil: true
        case .attendance(let attendance): attendance.state == .absent
        case .service(.refused, _), .enrolment(.prolonged, _, _), .prolongationReminder: true
        case .certificate(.splitWaits), .certificate(.requestDeclined), .certificate(.reserveRefused): true
        default: false
        }
    }
}

private struct Maker {
    let today: Day
    let isWoman: Bool
    let words: Words

    func line(_ notice: Notice) -> LetterContent.Line {
        let text = words.line(notice, isWoman: isWoman, showsMoney: true)
        let money = notice.listedAmount.map { notice.kind == .topUp ? words.format.signed($0) : words.format.money(-$0) }
        let value = notice.mark?.value ?? money ?? ""
        return LetterContent.Line(
            time: time(notice), line: notice.isEnded ? words.tr("Taken back: %@", text) : text, value: notice.isEnded ? "" : value,
            note: notice.mark?.comment,
            tone: notice.isEnded ? .plain : notice.kind == .mark ? tone(value) : notice.kind == .topUp ? .good : .plain)
    }

    /// A control work that is still to come.
    func planned(_ work: ChildWeek.Coming) -> LetterContent.Line {
        LetterContent.Line(
            time: words.format.date(work.day), line: "\(work.subject), \(words.format.weekday(work.day))", value: "", note: work.text,
            tone: .plain)
    }

    /// One line for a subject: «Algebra, control work — 5, 4».
    func bySubject(_ marks: [Notice]) -> [LetterContent.Line] {
        marks.compactMap(\.mark?.subject).withoutRepeats.map { subject in
            let own = marks.filter { $0.mark?.subject == subject }
            let works = own.compactMap(\.mark?.work).withoutRepeats
            let values = own.compactMap(\.mark?.value)
            let comments = own.compactMap(\.mark?.comment)
            return LetterContent.Line(
                time: Set(own.map(\.day)).count == 1 ? own.first.flatMap(day) : nil,
                line: ([subject] + works).filter { !$0.isEmpty }.joined(separator: ", "),
                value: values.joined(separator: ", "), note: comments.isEmpty ? nil : comments.joined(separator: "; "),
                tone: values.contains { tone($0) == .alarm } ? .alarm : .plain)
        }
    }

    private func tone(_ mark: String) -> LetterContent.Line.Tone { MarkValue.hasFailing(mark) ? .alarm : .plain }

    /// Returns the notice's date as text; nil for the digest's own day, which the heading shows.
    private func day(_ notice: Notice) -> String? { notice.day == today ? nil : words.format.date(notice.day) }

    private func time(_ notice: Notice) -> String {
        [day(notice), words.time(of: notice)].compactMap(\.self).joined(separator: ", ")
    }
}
