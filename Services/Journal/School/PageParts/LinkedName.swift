import Directory
import Foundation
import Web

/// A name with the address of its owner's page. The partial `people/link` shows it, and any row with the same two fields.
package struct LinkedName: Encodable, Sendable, Equatable {
    package let name: String
    /// Nil where the reader may not open the page.
    package let profile: String?
    /// The comma that parts it from the next name of a list.
    package private(set) var separator: String = ""

    package init(_ name: String, profile: String?) {
        self.name = name
        self.profile = profile
    }

    /// Returns the names with a comma after each but the last.
    package static func list(_ names: [LinkedName]) -> [LinkedName] {
        var listed: [LinkedName] = names
        for index in listed.indices.dropLast() { listed[index].separator = ", " }
        return listed
    }

    package static func list(_ pupils: [ChildRecord], _ links: StaffLinks) -> [LinkedName] {
        list(pupils.map { LinkedName($0.listedName, profile: links.pupil($0.id)) })
    }
}
