import Directory
import Foundation
import Kernel
import Postgres
import Web

/// Saves what the navigator searches by: the child's birthday and the family's convenient address.
struct NavigatorChildForm {
    struct Fields: Inputs {
        private static let birthday = Phrase.tr("Write the child's date of birth.")

        let born = Input.day("born", .tr("Date of birth"), hint: .tr("Programmes have age limits, which apply on the first day of study."))
            .checked(birthday) { day, visit in day <= visit.today && visit.today.year - day.year <= 25 }.explained(birthday).optional
        let address = ConvenientAddressInputs()
    }

    static let inputs = Fields()
    let database: Database

    func save(_ visit: Visit) async throws -> Answer {
        let child = try visit.uuid("child")
        let reader = try await visit.formReader()
        let inputs = Self.inputs
        let (born, _, _, _) = try reader.read(inputs.born, inputs.address.typed, inputs.address.near, inputs.address.place)
        let address = try await database.transaction { tx in
            // What a program does not name stays as it was.
            if reader.has(inputs.born) { try NavigatorChild.save(child, born: born, by: visit.viewer.personID, in: tx) }
            return try inputs.address.save(reader, of: visit.viewer.personID, in: tx)
        }
        if reader.has(inputs.address.typed), let address, address.place == nil {
            return .seeOther(Routes.address("/journal/children/{child}/navigator", child, query: ["saved": 1]))
        }
        return .seeOther(Routes.address("/journal/programmes", query: ["child": child]))
    }
}
