import Directory
import Foundation
import Kernel
import Postgres
import Web

/// Saves which ration a class and its children eat; choices that the form does not send are unchanged.
struct RationsForm {
    struct Fields: Inputs {
        let ofClass = CanteenInputs.offered(
            "class", .tr("The class eats"),
            hint: .tr("«1–4 classes» is for them by itself. Choose where the name does not say it, or for another shift."))
        let ofChild = CanteenInputs.offered("child-{row}")
    }

    static let inputs = Fields()
    let database: Database

    func choose(_ visit: Visit) async throws -> Answer {
        let schoolClass = try visit.uuid("class")
        let reader = try await visit.formReader()
        let inputs = Self.inputs
        let today = visit.today
        let gone = visit.tr("The menu has this ration no more.")
        try await database.transaction { tx in
            guard let record = try Directory.schoolClass(schoolClass, in: tx) else { throw Problem.notFound }
            let served = try ServedRation.all(of: record.schoolID, around: today, in: tx)
            var errors = FieldErrors()
            // What stands already may stay, whether the menu has it today or not.
            let standing = try ServedRation.chosen(for: schoolClass, in: tx)
            let key = (reader.has(inputs.ofClass) ? reader.read(inputs.ofClass, noting: &errors) : standing?.key) ?? ""
            let ofClass = (served + [standing].compactMap(\.self)).first { $0.key == key }
            if ofClass == nil, !key.isEmpty { errors[inputs.ofClass] = gone }
            var ofChildren: [UUID: String?] = [:]
            let pupils = try Directory.pupils(of: schoolClass, in: tx)
            let chosen = try tx.rows(
                "select person_id, ration from child_ration where person_id = any(\(pupils.map(\.id)))", as: UUID.self, String.self)
            for pupil in pupils {
                let field = inputs.ofChild.row(pupil.id.text)
                guard reader.has(field), let ration = reader.read(field, noting: &errors) else { continue }
                let isKnown = ration.isEmpty || served.contains { $0.ration == ration } || chosen.contains { $0 == (pupil.id, ration) }
                if !isKnown { errors[field] = gone }
                ofChildren[pupil.id] = .some(ration.isEmpty ? nil : ration)
            }
            try errors.throwIfAny()
            try ChooseRations(
                schoolClass: schoolClass, school: record.schoolID, ofClass: ofClass, ofChildren: ofChildren, by: visit.viewer.personID,
                settled: ChooseRations.Settled.days(of: record, at: visit.now, in: tx)
            ).run(in: tx, at: visit.now)
        }
        return .seeOther(Routes.address("/canteen/classes/{class}/rations", schoolClass, query: ["saved": 1]))
    }
}
