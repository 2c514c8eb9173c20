import Directory
import Events
import Foundation
import Kernel
import Postgres

/// The rations of a school's classes as its scheduled change of year will leave them.
struct ComingRations: Sendable {
    /// Each class's grade, by class id.
    let grades: [UUID: Int]
    let ofClasses: [UUID: ServedRation]

    init(at school: UUID, in tx: borrowing Transaction) throws {
        let classes: [ClassRecord] = try Directory.classes(ofSchool: school, in: tx)
        grades = Dictionary(classes.map { ($0.id, $0.name.grade) }) { $1 }
        let chosen: [(UUID, ServedRation)] = try tx.records(
            "select class_id, ration, shift from class_ration where school_id = \(school)"
        ) { try ($0["class_id", as: UUID.self], ServedRation(row: $0)) }
        let steps: JSON<[ClassStep]>? = try tx.first(
            "select plan -> 'classes' from year_change where school_id = \(school) and plan ->> 'state' = 'scheduled'",
            as: JSON<[ClassStep]>.self)
        ofClasses = Self.carried(Dictionary(chosen) { $1 }, along: steps?.value ?? [], grades: grades)
    }

    /// The classes' rations after the change, from those before it.
    static func carried(
        _ chosen: [UUID: ServedRation], along steps: [ClassStep], grades: [UUID: Int]
    ) -> [UUID: ServedRation] {
        func ofChildren(_ schoolClass: UUID?) -> String? {
            schoolClass.flatMap { chosen[$0]?.ration }.flatMap { RationName.of($0).isForFew ? $0 : nil }
        }
        var after = chosen
        for case let from? in steps.map(\.fromClassID) where ofChildren(from) != nil {
            after[from] = chosen[from].flatMap { $0.shift.isEmpty ? nil : ServedRation(ration: "", shift: $0.shift) }
        }
        for case (let to?, let into) in Dictionary(grouping: steps.filter { $0.fromClassID != nil }, by: \.toClassID) {
            // Classes that are joined bring a ration only if all of them had it.
            guard let ration = ofChildren(into.first?.fromClassID),
                into.allSatisfy({ ofChildren($0.fromClassID) == ration }),
                !into.contains(where: {
                    isOutgrown(ration, from: $0.fromClassID.flatMap { grades[$0] }, to: grades[to])
                })
            else { continue }
            after[to] = ServedRation(ration: ration, shift: chosen[to]?.shift ?? "")
        }
        return after
    }

    /// Whether a ration's name includes the former grade but not the new one.
    static func isOutgrown(_ ration: String, from: Int?, to: Int?) -> Bool {
        guard let named = RationName.of(ration).grades, let from, let to else { return false }
        return named.contains(from) && !named.contains(to)
    }
}
