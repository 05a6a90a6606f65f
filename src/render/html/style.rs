//! The stylesheet: colours, layout, and labels for the cells of tables whose headings are hidden on a phone.

use super::tables::table_ids_and_column_headings;
use crate::report::Judgement;

const CSS: &str = include_str!("page.css");

/// The name of a colour, with its value on a light and on a dark background.
struct Color(&'static str, &'static str, &'static str);

/// The colours of the page. Every text colour is legible on its background; a test computes the contrast.
const COLORS: [Color; 16] = [
    Color("page", "#ffffff", "#14171c"),
    Color("head", "#f1f3f5", "#1f242c"),
    Color("line", "#d5d9de", "#39404b"),
    Color("text", "#1b1f24", "#e8eaed"),
    Color("faint", "#59616b", "#a5adb8"),
    Color("link", "#0b57a4", "#8ab8ff"),
    Color("ok", "#e3eefb", "#16304d"),
    Color("ok-text", "#0b4a8f", "#a9d0ff"),
    Color("limit", "#fff3c4", "#3d3308"),
    Color("limit-text", "#694d00", "#ffdf7a"),
    Color("bad", "#fde2dd", "#4d1a12"),
    Color("bad-text", "#96180a", "#ffb9ad"),
    Color("newer", "#f1e3fb", "#3a1d4f"),
    Color("newer-text", "#662291", "#e3bcff"),
    Color("unknown", "#e8e8e8", "#34383f"),
    Color("unknown-text", "#41464d", "#d6dae0"),
];

pub(super) fn stylesheet(report: &Judgement) -> String {
    let declared = |pick: fn(&Color) -> &'static str| {
        COLORS
            .iter()
            .map(|color| ["--", color.0, ":", pick(color), ";"].concat())
            .collect::<String>()
    };
    let (light, dark) = (declared(|color| color.1), declared(|color| color.2));
    let labels = table_ids_and_column_headings(report)
        .map(|(table, headings)| css_rules_for_cell_labels(table, headings))
        .concat();
    format!(
        ":root{{{light}}}\n@media screen and (prefers-color-scheme:dark){{:root{{{dark}}}}}\n{CSS}\
         @media screen and (max-width:56rem){{{labels}}}\n"
    )
}

/// The CSS rules that put a label before each cell of a table whose headings are hidden.
fn css_rules_for_cell_labels(table_id: &str, headings: impl IntoIterator<Item = String>) -> String {
    let rules: Vec<String> = (2..)
        .zip(headings.into_iter().skip(1))
        .map(|(place, heading)| {
            format!("#{table_id} td:nth-child({place})::before{{content:\"{heading} \"}}")
        })
        .collect();
    rules.concat()
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The contrast of two `#rrggbb` colours, as WCAG defines it.
    fn contrast(one: &str, other: &str) -> f64 {
        let luminance = |color: &str| {
            let channel = |at: usize| {
                let share = f64::from(u8::from_str_radix(&color[at..at + 2], 16).unwrap()) / 255.0;
                if share <= 0.040_45 {
                    share / 12.92
                } else {
                    ((share + 0.055) / 1.055).powf(2.4)
                }
            };
            0.2126 * channel(1) + 0.7152 * channel(3) + 0.0722 * channel(5)
        };
        let (one, other) = (luminance(one), luminance(other));
        (one.max(other) + 0.05) / (one.min(other) + 0.05)
    }

    /// The colour that a CSS rule sets for a property, if it is one of ours.
    fn color_set_by<'a>(rule: &'a str, property: &str) -> Option<&'a str> {
        let declarations = rule
            .split(';')
            .filter_map(|declaration| declaration.split_once(':'));
        let mut values = declarations.filter(|(name, _)| name.trim() == property);
        values.next()?.1.trim().strip_prefix("var(--")?.split(')').next()
    }

    /// Each text is on the background of its own rule, or on any general background of the page.
    #[test]
    fn every_text_is_legible_on_light_and_on_dark() {
        let color = |name: &str| COLORS.iter().find(|color| color.0 == name).unwrap();
        let rules = CSS.split('}').filter_map(|rule| rule.rsplit_once('{'));
        let mut pairs = Vec::new();
        for (_, rule) in rules {
            let (text, background) = (color_set_by(rule, "color"), color_set_by(rule, "background"));
            match (text, background) {
                (None, None) => {}
                (text, Some(background)) => pairs.push((text.unwrap_or("text"), background)),
                (Some(text), None) => pairs.extend([(text, "page"), (text, "head")]),
            }
        }
        assert!(
            pairs.contains(&("bad-text", "bad")) && pairs.len() > 12,
            "{pairs:?}"
        );
        for (foreground, background) in pairs {
            let (foreground, background) = (color(foreground), color(background));
            for (scheme, text, behind) in [
                ("light", foreground.1, background.1),
                ("dark", foreground.2, background.2),
            ] {
                let contrast = contrast(text, behind);
                let (text, behind) = (foreground.0, background.0);
                assert!(contrast >= 4.5, "{text} on {behind} in {scheme}: {contrast}");
            }
        }
        // Every colour in the stylesheet must be defined, and every defined colour used.
        for part in CSS.split("var(--").skip(1) {
            let name = part.split(')').next().unwrap();
            assert!(
                COLORS.iter().any(|color| color.0 == name),
                "{name} is not defined"
            );
        }
        for Color(name, _, _) in &COLORS {
            assert!(CSS.contains(&format!("var(--{name})")), "{name} is not used");
        }
    }
}
