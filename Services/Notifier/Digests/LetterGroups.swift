import Events
import Foundation
import Kernel
import Web

/// What changed about a child, in the order in which a parent needs it.
struct LetterGroups {
    let all: [LetterContent.Group]

    /// - Parameter changed: oldest first.
    init(_ changed: [Notice], in story: ChildDay, _ words: Words) {
        let maker = Maker(story: story, words: words)
        let marks = changed.filter { $0.kind == .mark && !$0.isEnded && $0.mark?.previousValue == nil }
        let corrected = changed.filter { $0.isEnded || $0.mark?.previousValue != nil }
        let others = changed.filter { !$0.isEnded && $0.kind != .mark }
        all = [
            (words.tr("Needs you"), others.filter(Self.needsParents).map(maker.line)), (words.tr("Marks"), maker.bySubject(marks)),
            (words.tr("Corrected"), corrected.map(maker.line)),
            (words.tr("Control works ahead"), story.works.map { maker.planned($0.lesson, on: $0.day) }),
            (words.tr("How the day went"), others.filter { !Self.needsParents($0) }.map(maker.line)),
        ].filter { _, lines in !lines.isEmpty }.map(LetterContent.Group.init)
    }

    private static func needsParents(_ notice: Notice) -> Bool {
        switch notice.facts {
        case .remark, .refusal, .lowBalance, .loanReminder, .discrepancy: true
        case .attendance(let attendance): attendance.state == .absent
        case .service(.refused, _), .enrolment(.prolonged, _, _), .prolongationReminder: true
        default: false
        }
    }
}

private struct Maker {
    let story: ChildDay
    let words: Words

    func line(_ notice: Notice) -> LetterContent.Line {
        let text = words.line(notice, isWoman: story.isWoman, showsMoney: true)
        let money = notice.listedAmount.map { notice.kind == .topUp ? words.format.signed($0) : words.format.money(-$0) }
        let value = notice.mark?.value ?? money ?? ""
        return LetterContent.Line(
            time: time(notice), line: notice.isEnded ? words.tr("Taken back: %@", text) : text, value: notice.isEnded ? "" : value,
            note: notice.mark?.comment,
            tone: notice.isEnded ? .plain : notice.kind == .mark ? tone(value) : notice.kind == .topUp ? .good : .plain)
    }

    /// A control work that is still to come.
    func planned(_ lesson: LessonSlot, on day: Day) -> LetterContent.Line {
        LetterContent.Line(
            time: words.format.date(day), line: "\(lesson.subject), \(words.format.weekday(day))", value: "", note: lesson.work,
            tone: .plain)
    }

    /// One line for a subject: «Algebra, control work — 5, 4».
    func bySubject(_ marks: [Notice]) -> [LetterContent.Line] {
        once(marks.compactMap(\.mark?.subject)).map { subject in
            let own = marks.filter { $0.mark?.subject == subject }
            let works = once(own.compactMap(\.mark?.work))
            let values = own.compactMap(\.mark?.value)
            let comments = own.compactMap(\.mark?.comment)
            return LetterContent.Line(
                time: Set(own.map(\.day)).count == 1 ? own.first.flatMap(day) : nil,
                line: ([subject] + works).filter { !$0.isEmpty }.joined(separator: ", "),
                value: values.joined(separator: ", "), note: comments.isEmpty ? nil : comments.joined(separator: "; "),
                tone: values.contains { tone($0) == .alarm } ? .alarm : .plain)
        }
    }

    private func once(_ words: [String]) -> [String] { words.reduce(into: []) { if !$0.contains($1) { $0.append($1) } } }

    private func tone(_ mark: String) -> LetterContent.Line.Tone { MarkValue.hasFailing(mark) ? .alarm : .plain }

    /// Nothing for the letter's own day: it stands above.
    private func day(_ notice: Notice) -> String? { notice.day == story.day ? nil : words.format.date(notice.day) }

    private func time(_ notice: Notice) -> String {
        [day(notice), words.format.time(notice.at)].compactMap(\.self).joined(separator: ", ")
    }
}
