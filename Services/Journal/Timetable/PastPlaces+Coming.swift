import Directory
import Foundation
import Kernel
import Postgres

extension PastPlaces {
    /// Returns a pupil's classes up to a day, with the one that a scheduled change of year gives him by then.
    ///
    /// Nil for a pupil who has no class and is given none.
    ///
    /// - Parameter calendar: that of the pupil's school.
    static func of(
        _ child: ChildRecord, through last: Day, _ calendar: SchoolCalendar, in tx: borrowing Transaction
    ) throws -> PastPlaces? {
        let present: PastPlaces? = try child.classID.map {
            try of(child.id, present: Place(schoolID: child.schoolID, classID: $0), in: tx)
        }
        return try adding(comingOf: child, to: present, through: last, calendar, in: tx)
    }

    /// The same for places that are already read. It costs a statement only from the day of a scheduled change on.
    static func adding(
        comingOf child: ChildRecord, to places: PastPlaces?, through last: Day, _ calendar: SchoolCalendar?,
        in tx: borrowing Transaction
    ) throws -> PastPlaces? {
        guard !child.hasLeft, let turn = calendar?.scheduledTurn, turn.day <= last || places == nil,
            let coming = try Directory.comingYear(at: child.schoolID, in: tx),
            places != nil || coming.classID(of: child.id) != nil
        else { return places }
        let nowhere = PastPlaces([], present: Place(schoolID: child.schoolID, classID: child.id))
        return (places ?? nowhere).followed(by: coming, of: child.id)
    }
}
