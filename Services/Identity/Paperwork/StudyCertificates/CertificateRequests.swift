import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// The certificates of study that families have ordered. A child has one open request at a school.
enum CertificateRequests {
    /// The condition that the request `r` is open, but whoever made it is the child's guardian no more.
    static let hasLapsed: SQL = """
        (r.ready_on is null and \(GuardianshipEnds.areOver(of: "r.asked_by", about: "r.person_id")))
        """

    /// The open requests `r` of a school, about pupils `u` who still learn there.
    static func open(at schools: [UUID]) -> SQL {
        """
        study_certificate_request r join pupil u on u.person_id = r.person_id and u.school_id = r.school_id
            and not u.ended and r.school_id = any(\(schools)) and r.ready_on is null and not \(hasLapsed)
        """
    }

    /// Orders a certificate at the child's school, unless one is open there or was ordered today.
    ///
    /// A request that has lapsed becomes this parent's own.
    ///
    /// - Throws: `Problem.notFound` for a child who learns nowhere.
    static func ask(for child: UUID, by parent: UUID, at now: Date, in tx: borrowing Transaction) throws {
        let found: UUID? = try tx.first(
            "select school_id from pupil where person_id = \(child) and not ended and class_id is not null",
            as: UUID.self)
        guard let school = found else { throw Problem.notFound }
        let today: Day = try Directory.zone(of: school, in: tx).day(of: now)
        try tx.execute(
            """
            update study_certificate_request r set asked_by = \(parent), asked_on = \(today)
            where r.person_id = \(child) and r.school_id = \(school) and \(hasLapsed)
            """)
        try tx.execute(
            """
            insert into study_certificate_request (person_id, school_id, asked_on, asked_by)
            values (\(child), \(school), \(today), \(parent)) on conflict do nothing
            """)
    }

    /// Closes a pupil's open request and tells the family. Without an open request it changes nothing.
    ///
    /// - Returns: false if no certificate has been issued since the request, which then stays open.
    static func finish(
        for pupil: UUID, at school: UUID, on today: Day, now: Date, in tx: borrowing Transaction, _ outbox: Outbox
    ) throws -> Bool {
        let isOpen: SQL = "person_id = \(pupil) and school_id = \(school) and ready_on is null"
        let asked: Day? = try tx.first(
            "select asked_on from study_certificate_request where \(isOpen) for update", as: Day.self)
        guard let asked else { return true }
        let issued: UUID? = try tx.first(
            """
            select id from study_certificate
            where person_id = \(pupil) and school_id = \(school) and issued_on >= \(asked)
            order by names_at desc limit 1
            """, as: UUID.self)
        guard let issued else { return false }
        try tx.execute("update study_certificate_request set ready_on = \(today) where \(isOpen)")
        let ready = StudyCertificateReady(certificateID: issued, schoolID: school, personID: pupil, day: today, at: now)
        try outbox.publish(ready, in: tx)
        return true
    }
}
