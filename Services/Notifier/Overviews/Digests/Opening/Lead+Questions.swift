import Foundation
import Kernel
import Web

extension LetterContent.Lead {
    /// The school's question that opens a letter because it closes before the next one; nil if all questions can wait.
    init?(asking open: [OpenMatter], before next: Date, _ words: Words) {
        let pressing: OpenMatter? = open.first { $0.kind == .question && $0.due ?? .distantFuture <= next }
        guard let matter = pressing, let due = matter.due else { return nil }
        let title: String = matter.headline.replacing("«", with: "„").replacing("»", with: "“")
        // A deadline at midnight belongs to the day that it ends.
        let day: Day = words.zone.day(of: due - 1)
        let deadline: String = day == words.zone.day(of: due) ? words.moment(due) : words.format.date(day)
        self.init(
            weight: Matter.Weight.confirmation.rawValue, headline: words.tr("answer by %@: «%@»", deadline, title).shortened(to: 70),
            sentence: words.tr("The school needs your answer by %@: «%@»", deadline, title), childID: matter.childID)
    }
}
