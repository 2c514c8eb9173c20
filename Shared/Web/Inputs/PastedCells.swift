import Foundation

/// The text area beside a file's field, into which cells of a spreadsheet are pasted in place of the file.
struct PastedCells: Encodable, Sendable, Equatable {
    static let definition: InputDefinition = InputDefinition(
        name: "text", control: .area, missing: .tr("Choose a file."), summary: "cells copied from a spreadsheet, in place of the file",
        isRequired: false)

    let name: String = Self.definition.name
    /// What a refused form had in it.
    let cells: String

    /// Returns the files that were chosen or carried, or else the pasted cells as a text file.
    ///
    /// Tabs at the ends are empty cells, so none is trimmed.
    static func files(besides chosen: [FormFile], in reader: FormReader) throws(InputError) -> [FormFile] {
        if let carried: FormFile = CarriedFile.file(from: reader.form[CarriedFile.definition.name]), chosen.isEmpty { return [carried] }
        guard let text: String = reader.form[definition.name], !text.allSatisfy(\.isWhitespace) else { return chosen }
        guard chosen.isEmpty else { throw InputError(.tr("There is a file and a pasted list too. Leave one of them.")) }
        return [FormFile(name: reader.visit.tr("pasted list") + ".txt", content: Data(text.utf8))]
    }
}

extension Input<FormFile> {
    /// This input with a text area named `text` beside it, whose contents are read as the file. It also takes a ``CarriedFile``.
    public var orPasted: Input {
        changed {
            $0.definition.takesPasted = true
            $0.definition.isRequired = false
        }
    }
}
