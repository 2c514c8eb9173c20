import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Messaging
import Postgres
import Support
import Testing

@testable import Journal
@testable import JournalSupplementary

/// An organisation of supplementary education beside the school: robotics for one group, and another organisation next door.
struct Palace: Sendable {
    let school = School()
    let id = UUID.v7()
    let head = UUID.v7()
    let other = UUID.v7()
    let otherHead = UUID.v7()
    let programme = UUID.v7()
    let group = UUID.v7()
    var places = 12

    var applying: String { "/journal/programmes/\(programme.text)/apply" }
    var desk: String { "/journal/schools/\(id.text)/applications" }
    var book: String { "/journal/schools/\(id.text)/study-contracts" }

    func open() async throws {
        try await school.open()
        func director(_ person: UUID, of organisation: UUID) -> Told<RightsChanged> {
            Told(
                RightsChanged(
                    personID: person, version: 1, roles: [RoleHeld(schoolID: organisation, role: .director, classID: nil)], children: [],
                    ended: false))
        }
        func organisation(_ id: UUID, _ name: String) -> Told<SchoolChanged> {
            Told(SchoolChanged(schoolID: id, version: 1, name: name, timeZone: "Europe/Moscow", modules: [], contacts: [], ended: false))
        }
        let rights = [director(head, of: id), director(otherHead, of: other)]
        let schools = [organisation(id, "Дворец творчества"), organisation(other, "Станция")]
        try await school.database.transaction { [self] tx in
            try Directory.apply(schools, in: tx)
            try Directory.apply(rights, in: tx)
            for one in [id, other] { try tx.execute("insert into organisation (id, is_open) values (\(one), true)") }
            try tx.execute(
                """
                insert into programme (id, organisation_id, title, direction, from_age, until_age, payment, is_published)
                values (\(programme), \(id), 'Робототехника', 'technical', 10, 14, 'certificate', true)
                """)
            try tx.execute(
                """
                insert into programme_group (id, programme_id, title, starts_on, ends_on, places)
                values (\(group), \(programme), 'Первая группа', '2026-09-01', '2027-05-31', \(places))
                """)
            try tx.execute(
                "insert into programme_time (group_id, weekday, starts_at, ends_at) values (\(group), 2, '16:00', '17:30')")
        }
    }

    /// What a mother writes in an application and in the settings of the certificate.
    func form(_ changes: [String: String] = [:]) -> [String: String] {
        [
            "child": school.masha.text, "group": group.text, "certificate": "05 1234 5678", "name": "Белова Маша Петровна",
            "born": "2013-10-03",
        ].merging(changes) { $1 }
    }

    /// Ledger says that a child's certificate is active, as it does after the keeper's check. Masha's, unless another child is named.
    func activate(_ child: UUID? = nil, number: String = "0512345678", years: [CertificateYear] = [], version: Int64 = 1) async throws {
        try await hear(
            CertificateAccountChanged(
                personID: child ?? school.masha, version: version, registerID: school.school, number: number, state: .active, years: years))
    }

    func hear(_ account: CertificateAccountChanged) async throws {
        try await school.database.transaction { try WhenCertificateChanges.remember(Received(account), in: $0) }
    }

    /// Ledger tells the terms of the school's own register.
    func setTerms(_ years: [CertificateYearTerms], regulation: String = "", contact: String = "", version: Int64 = 1) async throws {
        let terms = CertificateTermsChanged(
            registerID: school.school, version: version, years: years, regulation: regulation, contact: contact)
        try await school.database.transaction { try WhenCertificateChanges.remember(Received(terms), in: $0) }
    }

    /// Masha's mother and the head of the palace at noon of a day.
    func on(_ day: String, _ act: @escaping @Sendable (_ mother: Browser, _ head: Browser) async throws -> Void) async throws {
        try await school.serve(at: try Self.noon(day)) { [self] client in
            try await act(
                try await school.reader(school.mother, client, kids: [school.masha]), try await school.reader(head, client))
        }
    }

    /// Noon of a day.
    static func noon(_ day: String) throws -> Date { SchoolZone.moscow.start(of: try #require(Day(day))) + 43_200 }

    static func isWhole(_ seen: Browser.Seen) {
        expectEqual(seen.status, .ok)
        for wrong in ["[[", "{{", " style=", "missing-asset"] { #expect(!seen.body.contains(wrong), "\(wrong)") }
    }
}
