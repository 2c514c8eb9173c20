import Events
import Foundation
import Kernel
import Postgres
import Web

/// A school's buildings, each with the form of its name and classes, and the form that adds another.
struct BuildingsPage: Page {
    struct Pick: Encodable, Sendable {
        let id: UUID
        let name: String
        let isChosen: Bool
    }

    struct Building: Encodable, Sendable {
        /// Nil in the form of a new building.
        let id: UUID?
        let heading: String
        /// The names of its classes.
        let summary: String?
        let isOpen: Bool
        let action: String
        let name: Field
        /// Empty for the main building, which has the classes that no other has.
        let picks: [Pick]
        let refusal: String?
        let removal: Confirmation?
    }

    static let template: String = "buildings/show"

    let title: String
    let section: String = "orders"
    let back: String
    let school: String
    let notice: String?
    let buildings: [Building]

    init(for visit: Visit, _ database: Database, errors: FieldErrors = FieldErrors()) async throws {
        let sent: FormRenderer = try await FormRenderer(for: visit, errors: errors)
        let (school, known, classes) = try await database.read { tx -> (SchoolOfOrders, [SchoolBuilding], [ListedClass]) in
            let school: SchoolOfOrders = try SchoolOfOrders(visit, in: tx)
            return (school, try SchoolBuildings.of(school.id, in: tx), try ListedClass.of(school.id, in: tx))
        }
        let inputs: BuildingForms.Fields = BuildingForms.inputs
        let refused: UUID? = try? visit.uuid("building")
        let elsewhere: Set<UUID> = Set(known.flatMap(\.classIDs))
        func shown(_ building: SchoolBuilding?) -> Building {
            let isRefused: Bool = sent.typed != nil && refused == building?.id
            let form: FormRenderer = isRefused ? sent : FormRenderer(for: visit, typed: nil)
            let isMain: Bool = building?.id == school.id
            let own: [ListedClass] = classes.filter { isMain ? !elsewhere.contains($0.id) : building?.classIDs.contains($0.id) == true }
            let chosen: [UUID] = form.reader?[inputs.classes] ?? own.map(\.id)
            let action: String =
                building.map { Routes.address("/identity/schools/{school}/buildings/{building}", school.id, $0.id) }
                ?? BuildingForms.address(of: school.id)
            let names: String = own.isEmpty ? visit.tr("No classes learn here") : own.map(\.name.compact).joined(separator: ", ")
            return Building(
                id: building?.id, heading: building?.name ?? visit.tr("Add a building"), summary: building == nil ? nil : names,
                isOpen: isRefused, action: action,
                name: form.field(inputs.name, building?.name, id: "name-\(building?.id.text ?? "new")"),
                picks: isMain ? [] : classes.map { Pick(id: $0.id, name: $0.name.compact, isChosen: chosen.contains($0.id)) },
                refusal: form.errors[inputs.classes],
                removal: isMain ? nil : building.map { Self.removal(of: $0, at: school.id, for: visit) })
        }
        title = visit.tr("Buildings")
        back = Routes.address("/identity/schools/{school}/orders", school.id)
        self.school = school.name
        notice = visit.isAsked(.saved) ? visit.tr("The buildings are saved.") : nil
        buildings = known.map(shown) + [shown(nil)]
    }

    private static func removal(of building: SchoolBuilding, at school: UUID, for visit: Visit) -> Confirmation {
        Confirmation(
            id: "end-\(building.id.text)", button: visit.tr("Remove the building"),
            heading: visit.tr("Remove the building «%@»?", building.name),
            sentence: visit.tr("Its classes and turnstiles will count as those of the main building."),
            action: Routes.address("/identity/schools/{school}/buildings/{building}/end", school, building.id),
            decision: visit.tr("Remove the building"))
    }
}
