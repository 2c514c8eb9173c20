import Directory
import Foundation
import Web

extension Visit {
    /// Returns the name of one of the reader's several schools, without a statement.
    func name(ofWorkplace school: UUID) -> String { severalWorkplaces.first { $0.id == school }?.name ?? tr("another school") }
}
