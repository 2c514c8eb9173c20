import Events
import Foundation

/// Where the people of each class are after a change of year was applied, or after it was undone.
struct ClassMoves: Sendable {
    /// The pupils, by the class that they were in before the move.
    private var pupils: [UUID: [UUID]] = [:]
    /// By class, the classes that it has become.
    private var successors: [UUID: Set<UUID>] = [:]
    /// Every class that the change names.
    private var classes: Set<UUID> = []

    init(_ change: YearChangeChanged, forwards: Bool) {
        for step in change.pupils {
            if let former = forwards ? step.fromClassID : step.toClassID { pupils[former, default: []].append(step.personID) }
            classes.formUnion([step.fromClassID, step.toClassID].compactMap(\.self))
        }
        for step in change.classes {
            classes.formUnion([step.fromClassID, step.toClassID].compactMap(\.self))
            guard let old = step.fromClassID, let new = step.toClassID else { continue }
            successors[forwards ? old : new, default: []].insert(forwards ? new : old)
        }
    }

    /// Returns the audiences that reach the same people after the move.
    ///
    /// Families are listed child by child, since a class may be split or merged and a pupil may stay behind. Staff
    /// audiences follow the successor class.
    func carry(_ audiences: Set<Audience>) -> Set<Audience> {
        Set(
            audiences.flatMap { audience -> [Audience] in
                guard classes.contains(audience.place) else { return [audience] }
                let isFamily = audience.people == .guardians || audience.people == .pupils
                let places = isFamily ? pupils[audience.place] ?? [] : Array(successors[audience.place] ?? [])
                return places.map { Audience(audience.people, $0) }
            })
    }
}
