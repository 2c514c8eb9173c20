import Directory
import Foundation
import Web

extension Visit {
    /// Whether one of the reader's own schools keeps its marks here. Those schools come with the request, so this takes no statement.
    package func keepsMarks(at school: UUID) -> Bool { !schools.contains { $0.id == school && !$0.keepsMarks } }
}
