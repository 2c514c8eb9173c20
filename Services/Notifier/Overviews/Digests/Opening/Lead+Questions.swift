import Foundation
import Kernel
import Web

extension LetterContent.Lead {
    /// The school's question or request that opens a letter; nil if none is new or nearly due.
    ///
    /// - Parameters:
    ///   - since: up to when the reader's letters have told.
    ///   - days: within how many days a deadline is near.
    init?(asking open: [OpenMatter], since: Date, now: Date, dueWithin days: Int, _ words: Words) {
        let lastDay: Day = words.zone.day(of: now) + days
        let asked: [OpenMatter] = open.filter { $0.kind == .question || $0.kind == .confirmation }
        let near: OpenMatter? = asked.first { matter in matter.due.map { words.zone.day(of: $0 - 1) <= lastDay } == true }
        guard let matter = near ?? asked.first(where: { ($0.since ?? since) > since }) else { return nil }
        let title: String = matter.headline.replacing("«", with: "„").replacing("»", with: "“")
        guard let due = matter.due else {
            self.init(words.tr("Confirm that you have read «%@»", title), weight: .confirmation)
            return
        }
        // A deadline at midnight belongs to the day that it ends.
        let day: Day = words.zone.day(of: due - 1)
        let deadline: String = day == words.zone.day(of: due) ? words.moment(due) : words.format.date(day)
        self.init(words.tr("The school needs your answer by %@: «%@»", deadline, title), weight: .confirmation)
    }
}
