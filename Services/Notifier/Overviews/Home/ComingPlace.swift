import Directory
import Foundation
import Kernel
import Postgres
import Web

/// A child's next change of class or school, or his leaving, which an order has dated ahead.
struct ComingPlace: Sendable {
    /// How many days ahead it is announced.
    private static let reach: Int = 31

    let childID: UUID
    /// The first day on which he is no longer in his present class.
    let day: Day
    /// The class, with the school if that is another; nil for a child who leaves.
    let name: String?
    var isAtOtherSchool: Bool = false

    /// Returns the changes that the reader may know. Without any it runs no statement.
    static func all(of days: [ChildDay], in tx: borrowing Transaction) throws -> [ComingPlace] {
        try days.filter { $0.isToday && $0.sharing.diary && !$0.child.hasLeft }.compactMap { one -> ComingPlace? in
            guard let last = one.itinerary.lastDay, one.day <= last, last < one.day + reach else { return nil }
            guard let next = one.itinerary.other(on: last + 1) else { return ComingPlace(childID: one.child.id, day: last + 1, name: nil) }
            guard next.classID != one.child.classID, let home = try Directory.schoolClass(next.classID, in: tx) else { return nil }
            let school: String? = try next.schoolID == one.child.schoolID ? nil : Directory.school(next.schoolID, in: tx)?.name
            return ComingPlace(
                childID: one.child.id, day: last + 1, name: [home.name.text, school].compactMap(\.self).joined(separator: ", "),
                isAtOtherSchool: next.schoolID != one.child.schoolID)
        }
    }
}

extension Words {
    func line(_ coming: ComingPlace) -> String {
        let day: String = format.date(coming.day)
        guard let name = coming.name else { return tr("From %@ on: no longer a pupil of this school", day) }
        return coming.isAtOtherSchool ? tr("From %@ on: another school, class %@", day, name) : tr("From %@ on: class %@", day, name)
    }
}
