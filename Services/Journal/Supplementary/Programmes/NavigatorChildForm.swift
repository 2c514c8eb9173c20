import Directory
import Foundation
import Kernel
import Postgres
import Web

/// Saves what the navigator searches by: the child's birthday and the family's convenient address.
struct NavigatorChildForm {
    struct Fields: Inputs {
        private static let birthday = Phrase.tr("Write the child's date of birth.")

        let born = Input.day("born", .tr("Date of birth"), hint: .tr("Programmes are for an age, which counts on the first day of study."))
            .checked(birthday) { day, visit in day <= visit.today && visit.today.year - day.year <= 25 }.explained(birthday).optional
        /// An organisation.
        let near = Input.identifier(
            "near", .tr("Convenient address: near"), hint: .tr("Yours alone, for all your children. The nearest programmes stand first.")
        ).optional
        let place = Input.coordinates(
            .tr("or its coordinates"), hint: .tr("As a map gives them to be copied. We look up no address elsewhere."))
    }

    static let inputs = Fields()
    let database: Database

    func save(_ visit: Visit) async throws -> Answer {
        let child = try visit.uuid("child")
        let (reader, inputs) = (try await visit.formReader(), Self.inputs)
        let (born, near, coordinates) = try reader.read(inputs.born, inputs.near, inputs.place)
        try await database.transaction { tx in
            // What a program does not name stays as it was.
            if reader.has(inputs.born) { try NavigatorChild.save(child, born: born, by: visit.viewer.personID, in: tx) }
            guard reader.has(inputs.near) || reader.has(inputs.place) else { return }
            let known = try ConvenientAddress.of(visit.viewer.personID, in: tx)
            var address = coordinates.map { ConvenientAddress(place: $0, name: $0.text) }
            // Coordinates that stood in the form already give way to an organisation that was chosen now.
            if address == nil || known?.place.text == coordinates?.text, let near,
                let place = try Organisation.open(in: tx).first(where: { $0.id == near })?.place
            {
                address = ConvenientAddress(place: place, name: try Organisation.names(of: [near], in: tx)[near] ?? place.text)
            }
            try ConvenientAddress.save(address, of: visit.viewer.personID, in: tx)
        }
        return .seeOther(Routes.address("/journal/programmes", query: ["child": child]))
    }
}
