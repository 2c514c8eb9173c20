import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Tells the parents of a meal that their child has ordered or cancelled. What he puts back on the same day is no news.
enum WhenPupilChangesMeal {
    static func react(to heard: Received<PupilChangedMeal>, in tx: borrowing Transaction) throws {
        let change: PupilChangedMeal = heard.event
        let today: Day = try Directory.zone(of: change.schoolID, in: tx).day(of: change.at)
        let id: UUID = .derived(from: change.personID, "\(change.meal) \(change.day) \(change.isStanding) \(today)")
        func facts(isWanted: Bool) -> Notice.Facts {
            .mealChangedByPupil(meal: change.meal, day: change.day, isStanding: change.isStanding, isWanted: isWanted)
        }
        let undone: Notice? = try Notice.these([id], in: tx).first {
            !$0.isEnded && $0.facts == facts(isWanted: !change.isWanted)
        }
        let notice = Notice(
            id: id, childID: change.personID, schoolID: change.schoolID, day: today, at: undone?.at ?? change.at,
            audience: .guardians, topic: .meals, facts: undone?.facts ?? facts(isWanted: change.isWanted),
            // The event has no version; its time orders the changes of one meal.
            version: Int64(change.at.timeIntervalSince1970 * 1000), isEnded: undone != nil)
        try NotifierHearings.tell([heard], in: tx) { _ in notice }
    }
}
