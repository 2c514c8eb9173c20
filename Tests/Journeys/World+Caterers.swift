import Directory
import Events
import Foundation
import Kernel
import Postgres

extension World {
    /// The samples of the path parameters that name a municipality, a caterer or their school, in every service.
    var organisations: [String: UUID] { ["municipality": municipality, "caterer": caterer, "school": school] }

    /// The admissions of the child's school after `joinMunicipality`.
    var admissions: [CatererAdmission] {
        let change: Day = SchoolZone.moscow.day(of: Date(timeIntervalSince1970: 1_600_000_000))
        return [
            CatererAdmission(catererID: formerCaterer, first: change - 365, last: change - 1),
            CatererAdmission(catererID: caterer, first: change),
        ]
    }

    /// Who holds which role at the three caterers.
    var catererRoles: [(person: UUID, held: RoleHeld)] {
        var roles: [(person: UUID, held: RoleHeld)] = [
            (catererManager, RoleHeld(schoolID: caterer, role: .catererManager)),
            (catererAccountant, RoleHeld(schoolID: caterer, role: .catererAccountant)),
        ]
        for role in Role.ofCaterers {
            roles.append((farCatererStaff, RoleHeld(schoolID: otherCaterer, role: role)))
            roles.append((formerCatererStaff, RoleHeld(schoolID: formerCaterer, role: role)))
        }
        return roles
    }

    func settleCaterers(in tx: borrowing Transaction) throws {
        let places: [SchoolChanged] = [caterer, otherCaterer, formerCaterer].map {
            SchoolChanged(schoolID: $0, version: 1, name: "Комбинат", timeZone: "Europe/Moscow", modules: [], contacts: [], isCaterer: true)
        }
        try Directory.apply(places.map { Told($0) }, in: tx)
        let rights: [RightsChanged] = Dictionary(grouping: catererRoles, by: \.person).map { person, roles in
            RightsChanged(personID: person, version: 1, roles: roles.map(\.held), children: [])
        }
        try Directory.apply(rights.map { Told($0) }, in: tx)
    }

    /// The same in Identity's own tables.
    func foundCaterers(in tx: borrowing Transaction) throws {
        for id in [caterer, otherCaterer, formerCaterer] {
            try tx.execute("insert into school (id, code, name, is_caterer) values (\(id), \(id.text), 'Комбинат', true)")
        }
        for (person, held) in catererRoles {
            try tx.execute(
                """
                insert into person (id, kind, surname, given_name, gender, accent)
                values (\(person), 'staff', 'Блинова', 'Вера', 'female', 'sea') on conflict do nothing
                """)
            try tx.execute(
                """
                insert into role_held (id, person_id, school_id, role)
                values (\(UUID.v7()), \(person), \(held.schoolID), \(held.role.rawValue))
                """)
        }
    }
}
