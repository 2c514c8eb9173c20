import Directory
import Events
import Foundation
import Kernel
import Web

extension WaitsForReader {
    /// Periods that have ended in «2» or «н/а»: one line for each child and period.
    ///
    /// - Parameter mayWrite: whether the reader has messages.
    static func failedPeriods(
        _ waiting: [Notice], of children: some Sequence<(ChildDay, KidView)>, mayWrite: Bool, _ words: Words
    ) -> [WaitsForReader] {
        children.filter { day, _ in day.isToday }.flatMap { day, kid -> [WaitsForReader] in
            let child: UUID = day.child.id
            let failed: [Notice.Mark] = waiting.filter {
                $0.childID == child && $0.schoolID == day.child.schoolID && day.sharing.shows($0)
            }.compactMap(\.failedPeriod).sorted { NameOrder(text: $0.subject) < NameOrder(text: $1.subject) }
            return failed.map(\.work).withoutRepeats.map { period -> WaitsForReader in
                let marks: [Notice.Mark] = failed.filter { $0.work == period }
                let values: String = words.list(marks.map { "«\($0.value)»" }.withoutRepeats)
                let headline: String = words.tr(
                    "%@ %@ in %@", values, words.forPeriod(period), words.named(subjects: marks.map(\.subject)))
                let advice: String =
                    words.isPartOfYear(period)
                    ? words.tr("This counts towards the year's mark. Ask the teacher how to catch up.")
                    : words.tr("Ask the class teacher whether and when it can be retaken.")
                let teacher: String = TermRisk.addressOfTeacher(of: marks.count == 1 ? marks[0].subject : "", to: child)
                return WaitsForReader(
                    text: "\(kid.childName). \(headline). \(advice)",
                    action: mayWrite ? words.tr("Write to the teacher") : words.tr("Open the diary"),
                    address: mayWrite ? teacher : kid.diaryPath, child: Child(name: kid.childName, accent: kid.accent),
                    headline: headline, detail: advice)
            }
        }
    }

    /// Periods that are heading for «2» or «н/а»: a line for each subject, or one for a child who has more than two.
    ///
    /// - Parameter mayWrite: whether the reader has messages.
    static func termRisks(
        _ waiting: [Notice], of children: some Sequence<(ChildDay, KidView)>, mayWrite: Bool, _ words: Words
    ) -> [WaitsForReader] {
        children.filter { day, _ in day.isToday }.flatMap { day, kid -> [WaitsForReader] in
            let child: UUID = day.child.id
            let risks: [TermRisk] = waiting.filter {
                $0.childID == child && $0.schoolID == day.child.schoolID && day.sharing.shows($0)
            }.compactMap(\.termRisk).sorted { NameOrder(text: $0.subject) < NameOrder(text: $1.subject) }
            func line(_ headline: String, _ detail: String, to address: String) -> WaitsForReader {
                WaitsForReader(
                    text: "\(kid.childName). \(headline) (\(detail)).",
                    action: mayWrite ? words.tr("Write to the teacher") : words.tr("Open the diary"),
                    address: mayWrite ? address : kid.diaryPath, child: Child(name: kid.childName, accent: kid.accent),
                    headline: headline, detail: detail)
            }
            guard risks.count > 2 else {
                return risks.map { risk in
                    let outcome: String = risk.cause == .lowAverage ? words.tr("heading for a «2»") : words.tr("may be left ungraded")
                    return line(
                        "\(words.subjectInSentence(risk.subject)) — \(outcome)", words.detail(risk),
                        to: TermRisk.addressOfTeacher(of: risk.subject, to: child))
                }
            }
            return [
                line(
                    words.trn(risks.count, "risks failing %d subject", "risks failing %d subjects"),
                    risks.map { words.subjectInSentence($0.subject) }.joined(separator: ", "),
                    to: Routes.address("/notifier/messages/new", query: ["child": child, "classTeacher": "yes"]))
            ]
        }
    }
}
