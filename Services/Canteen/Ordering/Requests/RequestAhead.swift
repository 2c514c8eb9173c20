import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// What a user may do with the meal requests of a school whose change of year is scheduled.
///
/// From the change's day on a class is its coming pupils. Their request is for whoever orders for the whole school,
/// and for the teacher who will lead them; she has no other right to them yet, and reads names and ticks alone.
struct RequestAhead: Sendable {
    let coming: ComingClasses
    /// The first day whose request is made for the coming classes.
    let firstDay: Day
    let isForWholeSchool: Bool
    /// The classes that the user will lead.
    let led: [UUID]

    /// Nil unless a change of year is scheduled at the school.
    init?(at school: UUID, for visit: Visit, in tx: borrowing Transaction) throws {
        guard let coming = try Directory.comingYear(at: school, in: tx) else { return nil }
        self.coming = coming
        firstDay = try max(coming.day, Directory.zone(of: school, in: tx).day(of: visit.now) + 1)
        isForWholeSchool = try Directory.places(of: visit.viewer, .requestClassMeals, in: tx)
            .contains { $0.schoolID == school && $0.classID == nil }
        let worksHere: Bool = try Directory.roles(of: visit.viewer.personID, in: tx).contains { $0.schoolID == school }
        led = worksHere ? coming.classes(ledBy: visit.viewer.personID) : []
    }

    func opens(_ schoolClass: UUID) -> Bool { isForWholeSchool || led.contains(schoolClass) }

    /// The subject of the routes of a coming class: there is one only for the teacher who will lead it.
    static let subject: RouteSubject = .resolved { visit, tx in
        guard let record = try Directory.schoolClass(visit.uuid("class"), in: tx),
            try RequestAhead(at: record.schoolID, for: visit, in: tx)?.led.contains(record.id) == true
        else { return nil }
        return .oneself
    }

    /// What stands in the place of pupils who will not be the user's.
    static func otherPupils(_ visit: Visit) -> StateBlock {
        .empty(
            visit.tr("In the new school year this class has other pupils"),
            visit.tr("Their request is made by the teacher who will lead them."))
    }
}

extension Directory {
    /// Returns a school's coming classes if they hold on a day that is still ahead; else nil.
    static func comingYear(at school: UUID, on day: Day, today: Day, in tx: borrowing Transaction) throws
        -> ComingClasses?
    {
        guard day > today, let coming = try comingYear(at: school, in: tx), day >= coming.day else { return nil }
        return coming
    }
}
