import Directory
import Events
import Foundation

extension SchoolRecord {
    /// Returns a building's name; nil at a school with one building, and for a building that it no longer has.
    func nameOfBuilding(_ building: UUID?) -> String? { buildings.first { $0.id == building }?.name }

    /// Whether the school has this building. The main building has the school's own identifier.
    func hasBuilding(_ building: UUID) -> Bool { buildingID(named: building) == building }

    /// Returns the building of a pupil's class; the main one for somebody without a class.
    func buildingID(of pupil: ChildRecord?) -> UUID { pupil?.classID.map(buildingID(ofClass:)) ?? id }
}
