import Directory
import Events
import Foundation
import Kernel
import Postgres

extension World {
    /// Who holds which role at the two municipalities.
    var municipalRoles: [(person: UUID, held: RoleHeld)] {
        [
            (authorisedBody, RoleHeld(schoolID: municipality, role: .authorisedBody)),
            (registerKeeper, RoleHeld(schoolID: municipality, role: .registerKeeper)),
            (educationOfficer, RoleHeld(schoolID: municipality, role: .educationOfficer)),
        ] + Role.ofMunicipalities.map { (farOfficial, RoleHeld(schoolID: otherMunicipality, role: $0)) }
    }

    func settleMunicipalities(in tx: borrowing Transaction) throws {
        let places = [municipality, otherMunicipality].map {
            SchoolChanged(
                schoolID: $0, version: 1, name: "Район", timeZone: "Europe/Moscow", modules: [], contacts: [], isMunicipality: true)
        }
        try Directory.apply(places.map { Told($0) }, in: tx)
        let rights = Dictionary(grouping: municipalRoles, by: \.person).map { person, roles in
            RightsChanged(personID: person, version: 1, roles: roles.map(\.held), children: [])
        }
        try Directory.apply(rights.map { Told($0) }, in: tx)
    }

    /// The same in Identity's own tables.
    func foundMunicipalities(in tx: borrowing Transaction) throws {
        for id in [municipality, otherMunicipality] {
            try tx.execute("insert into school (id, code, name, is_municipality) values (\(id), \(id.text), 'Район', true)")
        }
        for (person, held) in municipalRoles {
            try tx.execute(
                """
                insert into person (id, kind, surname, given_name, gender, accent)
                values (\(person), 'staff', 'Громова', 'Нина', 'female', 'sea') on conflict do nothing
                """)
            try tx.execute(
                """
                insert into role_held (id, person_id, school_id, role)
                values (\(UUID.v7()), \(person), \(held.schoolID), \(held.role.rawValue))
                """)
        }
    }

    /// Puts the child's school into `municipality`, and gives it its `admissions`.
    func joinMunicipality(in database: Database, isIdentity: Bool) async throws {
        let joined = SchoolChanged(
            schoolID: school, version: 100, name: "Школа", timeZone: "Europe/Moscow", modules: [], contacts: [],
            municipalityID: municipality, admissions: admissions)
        try await database.transaction { tx in
            try Directory.apply([Told(joined)], in: tx)
            guard isIdentity else { return }
            try tx.execute("update school set municipality_id = \(municipality) where id = \(school)")
        }
    }
}
