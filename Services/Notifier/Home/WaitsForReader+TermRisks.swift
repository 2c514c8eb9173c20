import Directory
import Events
import Foundation
import Kernel
import Web

extension WaitsForReader {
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
