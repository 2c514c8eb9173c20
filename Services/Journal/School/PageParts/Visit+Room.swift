import Web

extension Visit {
    /// Returns «каб. 106» for a numbered room, and the name alone for a room such as «Малый зал».
    func room(_ name: String) -> String { name.first?.isNumber == true ? tr("room %@", name) : name }
}
